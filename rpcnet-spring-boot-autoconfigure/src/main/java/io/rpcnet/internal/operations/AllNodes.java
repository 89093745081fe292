package io.rpcnet.internal.operations;

import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.operations.NodeOperations.NodeResponse;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Collects a view of each node of the cluster.
 *
 * @param report returns the views of this node
 * @param others returns the client for other nodes
 * @param json reads and writes JSON
 */
public record AllNodes(Supplier<NodeReport> report, Supplier<RemoteNodeClient> others, Supplier<ObjectMapper> json) {

	/**
	 * Request the summary of each node, with the identity of this node.
	 * @return the responses as JSON
	 */
	public Mono<byte[]> summaries() {
		return views("summary", null).map((responses) -> this.json.get().writeValueAsBytes(responses));
	}

	/**
	 * Ask all nodes, including this one and those that drain.
	 * @param view the name of the view
	 * @param caller on whose behalf to ask, or null for this node itself
	 * @return a response for each node, sorted by label
	 */
	Mono<List<NodeResponse>> views(String view, @Nullable Caller caller) {
		return Mono
			.fromCallable(() -> new NodeResponse(this.report.get().self(), this.report.get().find(view), null, null))
			.subscribeOn(RpcScheduler.REQUESTS.get())
			.flatMapMany((own) -> Flux.concat(Mono.just(own), ask(this.report.get().cluster().others(), view, caller)))
			.collectSortedList(Comparator.comparing((NodeResponse response) -> response.node().label())
				.thenComparing((response) -> String.valueOf(response.node().id())));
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
