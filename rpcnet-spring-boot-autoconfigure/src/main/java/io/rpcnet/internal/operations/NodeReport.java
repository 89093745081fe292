package io.rpcnet.internal.operations;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeDescription;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.balancer.ClientConnections;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.cluster.Suspects;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.observability.CountedCalls;
import io.rpcnet.internal.operations.NodeViews.Certificates;
import io.rpcnet.internal.operations.NodeViews.Cluster;
import io.rpcnet.internal.operations.NodeViews.Connections;
import io.rpcnet.internal.operations.NodeViews.Failed;
import io.rpcnet.internal.operations.NodeViews.InFlight;
import io.rpcnet.internal.operations.NodeViews.Overview;
import io.rpcnet.internal.operations.NodeViews.Services;
import io.rpcnet.internal.operations.NodeViews.Suspected;
import io.rpcnet.internal.operations.NodeViews.Unreachable;
import io.rpcnet.internal.operations.NodeViews.Worker;
import io.rpcnet.internal.operations.NodeViews.Workers;
import io.rpcnet.internal.server.Callers;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.tls.ChainCertificate;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.service.RpcServices;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.transport.RpcServer;

/**
 * Describes this node to operators: creates the {@link NodeViews views} from the
 * components that this node has.
 *
 * @param environment has the name and the version of the application
 * @param started when the application started
 * @param properties the configured description of the node
 * @param membership the membership, or null outside of a cluster
 * @param reachability knows the members that cannot be called
 * @param failedWorkers knows the workers that failed and have not come back
 * @param namespace the configured name of the cluster
 * @param server the listener, or null
 * @param exported the exported services, or null without a listener
 * @param openCalls the received calls in flight, or null without a listener
 * @param drain drains the node, or null
 * @param usedCertificates the certificates in use
 * @param updates the last update of each SSL bundle
 * @param openConnections counts the open connections to other nodes
 * @param connections the connections to other nodes, empty until there is a client
 * @param counted counts calls, or null without meters
 * @param callers returns who has called this node
 * @param expiring returns those of the used certificates that expire soon
 * @param description what this node tells others about itself, or null
 */
public record NodeReport(Environment environment, Instant started, NodeProperties properties,
		@Nullable ClusterMembership membership, Reachability reachability, FailedWorkers failedWorkers,
		String namespace, @Nullable RpcServer server, @Nullable RpcServices exported, @Nullable InFlightCalls openCalls,
		@Nullable RpcDrain drain, Supplier<List<ChainCertificate>> usedCertificates,
		Supplier<List<RpcCertificates.Update>> updates, IntSupplier openConnections,
		Supplier<List<ClientConnections.Connection>> connections, @Nullable CountedCalls counted,
		Supplier<List<Callers.Caller>> callers, Supplier<List<ChainCertificate>> expiring,
		@Nullable NodeDescription description) {

	/** The names of the views. */
	static final List<String> VIEWS = List.of("node", "services", "cluster", "workers", "certificates", "snapshot",
			"calls", "summary");

	/**
	 * Return a view of this node.
	 * @param name one of {@link #VIEWS}
	 * @return the object to serialize, or null if there is no such view
	 */
	@Nullable Object view(String name) {
		return switch (name) {
			case "node" -> overview();
			case "services" -> services();
			case "cluster" -> cluster();
			case "workers" -> workers();
			case "certificates" -> certificates();
			case "snapshot" -> snapshot();
			case "calls" -> CallsView.of(this);
			case "summary" -> NodeSummary.of(this);
			default -> null;
		};
	}

	/**
	 * Return a view of this node, or fail with a reason for the caller.
	 */
	Object find(String name) {
		Object found = view(name);
		if (found == null) {
			throw new RpcException(RpcStatus.NOT_FOUND,
					"There is no view '%s' of this node: use one of %s.".formatted(Printable.text(name), VIEWS));
		}
		return found;
	}

	/**
	 * Return the members of the cluster, and this node also without one.
	 * @return this node first
	 */
	public List<Member> members() {
		return Stream.concat(Stream.of(self()), others().stream().map(Member::of)).toList();
	}

	/**
	 * Return this node as others see it.
	 */
	Member self() {
		return (this.membership != null) ? Member.of(this.membership.self())
				: node().with(state(),
						services().contracts()
							.stream()
							.filter((contract) -> !Contract.isBuiltIn(contract.name()))
							.map((contract) -> new NodeContract(contract.name(), contract.version()))
							.toList());
	}

	/**
	 * Return the other members of the cluster.
	 */
	List<Node> others() {
		if (this.membership == null) {
			return List.of();
		}
		String self = this.membership.self().id();
		return this.membership.nodes().all().stream().filter((node) -> !node.id().equals(self)).toList();
	}

	Overview overview() {
		Duration uptime = Duration.between(this.started, Instant.now()).truncatedTo(ChronoUnit.SECONDS);
		return new Overview(node(), state(), drainState(), (this.drain != null) ? this.drain.since() : null,
				this.started, uptime,
				new Connections((this.server != null) ? this.server.connections() : 0, this.openConnections.getAsInt()),
				inFlight());
	}

	private Member node() {
		if (this.membership != null) {
			return Member.identity(this.membership.self());
		}
		if (this.description != null) {
			return Member.identity(this.description.node());
		}
		String name = this.environment.getProperty("spring.application.name", "application");
		String label = this.properties.label();
		return new Member(null, (label != null) ? label : name, NodeViews.name(this.properties.role()), null,
				this.properties.zone(), this.properties.region(), name,
				this.environment.getProperty("spring.application.version"), rpcAddress(), null,
				this.properties.weight(), new TreeMap<>(this.properties.tags()), null);
	}

	private @Nullable String rpcAddress() {
		try {
			return (this.server != null) ? this.server.advertisedAddress() : null;
		}
		catch (IllegalStateException ex) {
			// The listener is stopped
			return null;
		}
	}

	private NodeState state() {
		if (this.membership != null) {
			return this.membership.self().state();
		}
		RpcDrain.State state = drainState();
		return (state == null || state == RpcDrain.State.ACTIVE) ? NodeState.UP : NodeState.DRAINING;
	}

	RpcDrain.@Nullable State drainState() {
		return (this.drain != null) ? this.drain.state() : null;
	}

	private InFlight inFlight() {
		InFlightCalls open = this.openCalls;
		return new InFlight((open != null) ? open.requests() : 0, (open != null) ? open.streams() : 0,
				this.connections.get().stream().mapToInt(ClientConnections.Connection::inFlight).sum());
	}

	Services services() {
		return new Services((this.exported != null) ? this.exported.all() : List.of());
	}

	Cluster cluster() {
		if (this.membership == null) {
			return new Cluster(0, List.of(), List.of(), List.of(), List.of());
		}
		return new Cluster(this.reachability.among(this.membership.workers().all()).size(),
				this.membership.nodes().all().stream().map(Member::of).toList(), unreachable(),
				suspected(this.membership), this.failedWorkers.all().stream().map(Failed::of).toList());
	}

	private static List<Suspected> suspected(ClusterMembership membership) {
		return (membership instanceof Suspects suspects)
				? suspects.suspected().stream().map((node) -> new Suspected(node.id(), node.label())).toList()
				: List.of();
	}

	/**
	 * Return the nodes that this one needs but has no connection to.
	 */
	List<Unreachable> unreachable() {
		List<Unreachable> found = new ArrayList<>();
		for (Node node : others()) {
			String obstacle = node.isCallable() ? this.reachability.obstacle(node) : null;
			if (obstacle != null) {
				found.add(new Unreachable(node.id(), node.label(), obstacle));
			}
		}
		return found;
	}

	Workers workers() {
		return new Workers(this.connections.get().stream().map(Worker::of).toList(), this.reachability.regions().all());
	}

	Certificates certificates() {
		return new Certificates(this.usedCertificates.get(), this.updates.get());
	}

	CountedCalls.Calls calls() {
		return (this.counted != null) ? this.counted.count()
				: new CountedCalls.Calls(Instant.now().truncatedTo(ChronoUnit.MILLIS), List.of(), List.of(), List.of());
	}

	ClusterSnapshot snapshot() {
		return ClusterSnapshot.of(this.membership, this.namespace, Map.of());
	}

}
