package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.balancer.discovery.DirectorNodes;
import io.rpcnet.internal.balancer.discovery.FixedAddress;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.balancer.strategy.NodeIdentities;
import io.rpcnet.internal.cluster.Joining;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.settings.ConfigurableNames;
import io.rpcnet.internal.settings.RelaxedName;

/**
 * Explains why there is no node for a call.
 *
 * @param contract the contract that is called
 * @param waited how long the call has waited
 * @param tags the tags that the node must have
 * @param obstacle why a connection to one of the nodes failed last, or null
 */
record NoNodeDiagnosis(NodeContract contract, Duration waited, Map<String, String> tags, @Nullable String obstacle) {

	private static final int MAX_SHOWN = 3;

	/** Add to an explanation that this application will export the contract itself. */
	static RpcException beforeOwnListener(RpcException failure) {
		return new RpcException(failure.status(),
				failure.getMessage()
						+ " This application has the service itself, but its RPC listener has not started yet. "
						+ "Make the call later, for example from an ApplicationRunner instead of @PostConstruct, "
						+ "or call the service bean directly.");
	}

	/** Explain why none of the fixed addresses can be called. */
	RpcException among(List<FixedAddress> addresses, Stream<DnsServers> names) {
		List<String> tried = addresses.stream().map(FixedAddress::address).toList();
		if (!this.tags.isEmpty()) {
			return unavailable(
					"No node for '%s' has the tags %s: the contract has fixed addresses, %s, which have no tags."
						.formatted(this.contract.name(), this.tags.keySet(), tried));
		}
		String unresolved = names.map(DnsServers::obstacle)
			.filter(Objects::nonNull)
			.map(" "::concat)
			.collect(Collectors.joining());
		return unavailable("No connection for '%s' within %d ms: none of its fixed addresses is connected, %s.%s"
			.formatted(this.contract.name(), this.waited.toMillis(), tried, unresolved + last()));
	}

	/** Explain that the connected nodes accept no calls until they are ready. */
	RpcException notReady(List<NodeConnection> nodes) {
		List<String> labels = nodes.stream().map((node) -> node.node().label()).distinct().limit(MAX_SHOWN).toList();
		String reason = nodes.get(0).refusal();
		return unavailable(("No node for '%s' within %d ms: the application is not ready on %s, where "
				+ "'rpcnet.lifecycle.readiness-mode' is 'strict'.%s If it must get calls regardless, set that "
				+ "property to 'last-resort' or 'off' there.%s")
			.formatted(this.contract.name(), this.waited.toMillis(), Printable.text(String.join(", ", labels)),
					reason.isEmpty() ? ""
							: " On %s, %s.".formatted(Printable.text(labels.get(0)), Printable.text(reason)),
					last()));
	}

	/** Explain that one node of a broadcast cannot be called, although others can. */
	RpcException notConnected(String id) {
		return unavailable("No connection for '%s' within %d ms: node '%s' is not connected.%s"
			.formatted(this.contract.name(), this.waited.toMillis(), Printable.text(id), last()));
	}

	/** Explain why no director can be called. */
	RpcException among(DirectorNodes directors) {
		String obstacle = directors.obstacle();
		return unavailable("No connection for '%s' within %d ms: none of the directors is connected, %s.%s".formatted(
				this.contract.name(), this.waited.toMillis(), directors, (obstacle != null) ? " " + obstacle : last()));
	}

	/**
	 * Explain why no member of the cluster can be called.
	 * @param exports selects the members that export the contract
	 */
	RpcException among(NodeDirectory directory, NodeIdentities identities, Predicate<Node> exports) {
		String name = this.contract.name();
		if (directory.disabledBy() != null) {
			return unavailable(("No node for '%s': the contract has no addresses, and service discovery is disabled "
					+ "because %s. Set '%s.addresses' to host:port or dns:host:port.")
				.formatted(name, directory.disabledBy(), ConfigurableNames.key(PeerIdentityPolicy.CONTRACTS, name)));
		}
		if (directory.membership() == null) {
			return unavailable(("No node for '%s': this application is not a member of a cluster. Set "
					+ "'rpcnet.cluster.seeds', or 'rpcnet.dev.enabled' to discover nodes on this machine.")
				.formatted(name));
		}
		List<Node> nodes = directory.nodes();
		List<Node> exporting = nodes.stream().filter(exports).toList();
		Joining joining = (directory.membership() instanceof Joining member) ? member : null;
		String alone = (joining != null) ? joining.obstacle() : null;
		if (!exporting.isEmpty()) {
			return unavailable("No node for '%s' within %d ms: %d export it, %s".formatted(name, this.waited.toMillis(),
					exporting.size(), unfit(exporting, identities)));
		}
		if (alone != null) {
			return unavailable("No node for '%s': this node has not joined the cluster, or is its last member. %s"
				.formatted(name, alone.isEmpty()
						? "Start a node with this service. If one is running, add its gossip address to 'rpcnet.cluster.seeds'."
						: alone));
		}
		if (name.equals(LoadBalancingSelector.NO_CONTRACT)) {
			return new RpcException(RpcStatus.UNIMPLEMENTED, "No member of the cluster exports the called contract.");
		}
		return new RpcException(RpcStatus.UNIMPLEMENTED,
				"No member of the cluster exports '%s'%s.%s%s".formatted(name, version(),
						directory.isYetToExport(name) ? "" : advice(nodes), (joining == null || nodes.size() > 1) ? ""
								: " This node is the only member: 'rpcnet.cluster.seeds' lists no other node."));
	}

	private String version() {
		int version = this.contract.version();
		return (version != LoadBalancingSelector.ANY_VERSION) ? " in version " + version : "";
	}

	private String unfit(List<Node> exporting, NodeIdentities identities) {
		List<Node> callable = exporting.stream().filter(Node::isCallable).toList();
		if (callable.isEmpty()) {
			return "but none accepts calls: %s.".formatted(exporting.stream()
				.limit(MAX_SHOWN)
				.map((node) -> "%s is %s".formatted(node.label(), node.state()))
				.collect(Collectors.joining(", ")));
		}
		long tagged = callable.stream().filter((node) -> identities.matches(node, this.tags)).count();
		if (tagged == 0) {
			return "but none that accepts calls has the tags %s.".formatted(this.tags);
		}
		return "of which %d can accept calls%s, but none is connected.%s".formatted(tagged,
				this.tags.isEmpty() ? "" : " and match the tags " + this.tags.keySet(), last());
	}

	private String advice(List<Node> nodes) {
		List<NodeContract> exported = nodes.stream().flatMap((node) -> node.contracts().stream()).distinct().toList();
		List<Integer> versions = exported.stream()
			.filter((other) -> other.name().equals(this.contract.name()))
			.map(NodeContract::version)
			.sorted()
			.toList();
		if (!versions.isEmpty()) {
			return " It is exported in version %s."
				.formatted(versions.stream().map(String::valueOf).collect(Collectors.joining(" and ")));
		}
		String similar = RelaxedName.similar(this.contract.name(), exported.stream().map(NodeContract::name).toList());
		return (similar != null) ? " The most similar exported contract is '%s'.".formatted(similar)
				: " Start a node with this service.";
	}

	private String last() {
		return (this.obstacle != null) ? " " + this.obstacle : "";
	}

	private static RpcException unavailable(String message) {
		return new RpcException(RpcStatus.UNAVAILABLE, message);
	}

}
