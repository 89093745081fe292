package io.rpcnet.internal.operations;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.CallIdentity;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.ExcludedNodeException;
import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.cluster.CatalogRequests;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.operations.view.ClusterReport;
import io.rpcnet.internal.operations.view.Member;
import io.rpcnet.internal.operations.view.NodeReport;
import io.rpcnet.internal.operations.view.OperatorRule;
import io.rpcnet.internal.security.AccessRule;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Serves the requests of operators, for this node or for the whole cluster. Uses separate
 * threads, so that it also responds while all handler threads are busy.
 *
 * @param management looks up the bean late, because it depends on the routes
 */
public record NodeService(Supplier<NodeManagement> management) implements NodeOperations {

	/** The rules of the methods, by name. */
	public static final Map<String, AccessRule> RULES = Map.of("view", OperatorRule.READ.rule(), "views",
			OperatorRule.READ.rule(), "attached", OperatorRule.READ.rule(), "change", OperatorRule.CONTROL.rule());

	private static final Duration CATALOG_TIMEOUT = Duration.ofSeconds(5);

	static final String VIEW = "rpcnet.Node.view";

	static final String ATTACHED = "rpcnet.Node.attached";

	private static final String VIEWS = "rpcnet.Node.views";

	private static final String CHANGE = "rpcnet.Node.change";

	@Override
	public Mono<Object> view(String view, RpcContext context) {
		Caller caller = OperatorRule.READ.require(context, VIEW);
		return work(() -> this.management.get().report().find(view, caller));
	}

	private static <T> Mono<T> work(Callable<T> work) {
		return Mono.fromCallable(work).subscribeOn(RpcScheduler.REQUESTS.get());
	}

	@Override
	public Mono<List<NodeResponse>> views(String view, RpcContext context) {
		return this.management.get().allNodes().views(view, OperatorRule.READ.require(context, VIEWS));
	}

	@Override
	public Mono<List<NodeResponse>> attached(String view, RpcContext context) {
		return this.management.get().allNodes().attached(view, OperatorRule.READ.require(context, ATTACHED));
	}

	/**
	 * Ask a node that may serve a contract to describe it, on behalf of a caller. Without
	 * such a node, ask the regions to which its calls fail over. Blocks.
	 * @param contract the name of the contract
	 * @param context the call to this node
	 * @return the response of {@code rpcnet.Catalog}, or null if no node exports the
	 * contract
	 */
	public byte @Nullable [] askForContract(String contract, RpcContext context) {
		Caller caller = (CallIdentity.of(context) instanceof Caller known) ? known : Caller.NOBODY;
		byte[] name = NodeManagement.JSON.get().writeValueAsBytes(contract);
		ClusterReport cluster = this.management.get().report().cluster();
		RegionCatalogs regions = new RegionCatalogs(cluster.reachability().regions(), NodeManagement.JSON.get());
		PeerIdentityPolicy identities = this.management.get().peerIdentities();
		RemoteNodeClient client = this.management.get().others();
		AtomicInteger excluded = new AtomicInteger();
		List<Node> exporting = cluster.others()
			.stream()
			.filter((node) -> node.isCallable() && node.exports(contract))
			.toList();
		return Flux.fromIterable(exporting)
			// The next one is asked if a node does not respond
			.concatMapDelayError((node) -> new CatalogRequests((route, data) -> client.ask(node, route, data, caller,
					(connection) -> identities.check(contract, node.label(), connection)))
				.contract(name, CATALOG_TIMEOUT)
				.doOnError(ExcludedNodeException.class, (ex) -> excluded.incrementAndGet())
				.onErrorComplete(ExcludedNodeException.class))
			.next()
			.switchIfEmpty(Mono.defer(() -> regions.describe(contract, caller, context)))
			.switchIfEmpty(Mono.defer(() -> (!exporting.isEmpty() && excluded.get() == exporting.size())
					? Mono.error(allExcluded(contract)) : Mono.empty()))
			.block();
	}

	private static RpcException allExcluded(String contract) {
		return new RpcException(RpcStatus.UNAVAILABLE,
				"The director's 'peer-identities' for '%s' exclude every node that exports it."
					.formatted(Printable.text(contract)));
	}

	@Override
	public Mono<Object> change(Change change, RpcContext context) {
		Caller caller = OperatorRule.CONTROL.require(context, CHANGE);
		Node other = other(change.node());
		if (other == null) {
			return work(() -> run(change, context));
		}
		Change passedOn = new Change(change.action(), null, change.weight(), change.tags());
		return this.management.get()
			.others()
			.ask(other, CHANGE, NodeManagement.JSON.get().writeValueAsBytes(passedOn), caller)
			.publishOn(RpcScheduler.REQUESTS.get())
			.map((content) -> NodeManagement.JSON.get().readTree(content));
	}

	/** Return the other node with a name, or null if this one is meant. */
	private @Nullable Node other(@Nullable String name) {
		NodeReport report = this.management.get().report();
		Member self = report.self();
		if (name == null || name.equals(self.id())) {
			return null;
		}
		List<Node> named = report.cluster()
			.others()
			.stream()
			.filter((node) -> node.id().equals(name) || node.label().equals(name))
			.toList();
		int found = named.size() + (name.equals(self.label()) ? 1 : 0);
		if (found != 1) {
			throw (found == 0)
					? new RpcException(RpcStatus.NOT_FOUND, "No node is named '%s'.".formatted(Printable.text(name)))
					: new RpcException(RpcStatus.INVALID_ARGUMENT,
							"%d nodes are named '%s': use a node id instead.".formatted(found, Printable.text(name)));
		}
		return named.isEmpty() ? null : named.get(0);
	}

	private Object run(Change change, RpcContext context) {
		Requester who = new Requester(context.principal(), context.peer());
		Object result;
		try {
			result = this.management.get().control().change(change.action(), change.weight(), change.tags(), who);
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT, String.valueOf(ex.getMessage()));
		}
		if (result == null) {
			throw new RpcException(RpcStatus.NOT_FOUND,
					"There is no action '%s' on this node.".formatted(Printable.text(change.action())));
		}
		return result;
	}

}
