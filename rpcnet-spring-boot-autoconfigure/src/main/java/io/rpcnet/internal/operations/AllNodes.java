package io.rpcnet.internal.operations;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.diagnosis.RecentReport;
import io.rpcnet.internal.operations.NodeOperations.NodeResponse;
import io.rpcnet.internal.operations.view.Member;
import io.rpcnet.internal.operations.view.NodeReport;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.security.ForwardedOperator;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Collects a view of each node of the cluster.
 *
 * @param report returns the views of this node
 * @param others returns the client for other nodes
 * @param gossip queries members over the gossip port
 * @param json reads and writes JSON
 */
public record AllNodes(Supplier<NodeReport> report, Supplier<RemoteNodeClient> others, GossipReports gossip,
		Supplier<ObjectMapper> json) {

	/** Connections open a few at a time, so the timeouts of single nodes could add up. */
	private static final Duration TIME_FOR_ALL = Duration.ofMillis(1900);

	/** Marks the view of a director until the entries of its workers have arrived. */
	private static final String ATTACHED_MISSING = "attachedMissing";

	/**
	 * Request the summary of each node, with the identity of this node.
	 * @return the responses as JSON
	 */
	public Mono<byte[]> summaries() {
		return views(NodeReport.SUMMARY, null).map((responses) -> this.json.get().writeValueAsBytes(responses));
	}

	/**
	 * Ask all nodes, including this one and those that drain.
	 * @param view the name of the view
	 * @param caller on whose behalf to ask, or null for this node itself
	 * @return a response for each node, sorted by label
	 */
	Mono<List<NodeResponse>> views(String view, @Nullable Caller caller) {
		long deadline = System.nanoTime() + TIME_FOR_ALL.toNanos();
		return Mono
			.fromCallable(
					() -> new NodeResponse(this.report.get().self(), this.report.get().find(view, caller), null, null))
			.subscribeOn(RpcScheduler.REQUESTS.get())
			.flatMapMany((own) -> (NodeReport.COMPLETE_VIEWS.contains(view) ? askAll(view, caller, deadline)
					: ask(this.report.get().cluster().others(), view, caller))
				.startWith(own))
			.collectSortedList(Comparator.comparing((NodeResponse response) -> response.node().label())
				.thenComparing((response) -> String.valueOf(response.node().id())));
	}

	Mono<List<NodeResponse>> attached(String view, Caller caller) {
		return Flux.defer(() -> ask(this.report.get().cluster().attached(), view, caller))
			.subscribeOn(RpcScheduler.REQUESTS.get())
			.doOnNext((response) -> restrict(response, caller))
			.collectList();
	}

	private Flux<NodeResponse> askAll(String view, @Nullable Caller caller, long deadline) {
		Map<@Nullable String, Node> nodes = new HashMap<>();
		this.report.get().cluster().others().forEach((node) -> nodes.put(node.id(), node));
		return ask(List.copyOf(nodes.values()), view, caller)
			.flatMap((response) -> complete(Objects.requireNonNull(nodes.get(response.node().id())), response, view,
					caller), Integer.MAX_VALUE)
			.take(Duration.ofNanos(Math.max(deadline - System.nanoTime(), RemoteNodeClient.MAX_WAIT.toNanos())),
					RpcScheduler.TIMERS.get())
			.concatWith(Flux.fromIterable(nodes.values())
				.map((node) -> new NodeResponse(Member.of(node), null, RpcStatus.DEADLINE_EXCEEDED,
						"Node '%s' did not respond in time.".formatted(node.label()))))
			// The first entry counts, also for a worker of several directors
			.distinct((response) -> String.valueOf(response.node().id()))
			.doOnNext((response) -> restrict(response, caller));
	}

	/**
	 * Add the attached workers of a director, or the view that only the gossip port
	 * gives.
	 */
	private Flux<NodeResponse> complete(Node node, NodeResponse response, String view, @Nullable Caller caller) {
		if (response.view() instanceof ObjectNode content && content.path("attached").asLong(0) > 0
				&& !AttachedMembers.isAttached(node)) {
			content.put(ATTACHED_MISSING, true);
			return this.others.get()
				.ask(node, NodeService.ATTACHED, this.json.get().writeValueAsBytes(view), caller, TIME_FOR_ALL)
				.publishOn(RpcScheduler.REQUESTS.get())
				.flatMapIterable((entries) -> this.json.get().readTree(entries))
				.map((entry) -> NodeResponse.read(this.json.get().treeToValue(entry.path("node"), Member.class), entry))
				.doOnComplete(() -> content.put(ATTACHED_MISSING, false))
				.onErrorComplete()
				.startWith(response);
		}
		if (node.rpcAddress() == null) {
			return this.gossip.request(node, view, caller).defaultIfEmpty(response).flux();
		}
		if (!AttachedMembers.isAttached(node)
				&& (response.status() == RpcStatus.DEADLINE_EXCEEDED || response.status() == RpcStatus.UNAVAILABLE)) {
			return this.gossip.request(node, view, caller)
				.take(RemoteNodeClient.MAX_WAIT.minusMillis(300), RpcScheduler.TIMERS.get())
				.map((gossiped) -> new NodeResponse(response.node(), gossiped.view(), response.status(),
						response.failure()))
				.defaultIfEmpty(response)
				.flux();
		}
		return Flux.just(response);
	}

	// In these two cases, the other node has checked an identity with more permissions
	// than the reader has
	private void restrict(NodeResponse response, @Nullable Caller caller) {
		if ((caller == null || caller instanceof ForwardedOperator) && !this.report.get().showsDetails(caller)
				&& response.view() instanceof JsonNode view && view.path("recent") instanceof ObjectNode recent) {
			recent.put("detailed", false)
				.findParents(RecentReport.DETAIL)
				.forEach((parent) -> ((ObjectNode) parent).remove(RecentReport.DETAIL));
		}
	}

	private Flux<NodeResponse> ask(List<Node> nodes, String view, @Nullable Caller caller) {
		byte[] name = this.json.get().writeValueAsBytes(view);
		return this.others.get().queryAll(nodes, (node) -> ask(node, name, caller));
	}

	private Mono<NodeResponse> ask(Node node, byte[] view, @Nullable Caller caller) {
		Member member = Member.of(node);
		if (node.rpcAddress() == null) {
			return Mono.just(new NodeResponse(member, null, null, null));
		}
		return this.others.get()
			.ask(node, NodeService.VIEW, view, caller)
			.publishOn(RpcScheduler.REQUESTS.get())
			.map((content) -> new NodeResponse(member, this.json.get().readTree(content), null, null))
			.onErrorResume(RpcException.class,
					(failure) -> Mono.just(new NodeResponse(member, null, failure.status(), failure.getMessage())))
			.onErrorReturn(new NodeResponse(member, null, RpcStatus.INTERNAL, "The response of the node is not JSON."));
	}

}
