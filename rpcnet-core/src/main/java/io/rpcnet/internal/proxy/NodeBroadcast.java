package io.rpcnet.internal.proxy;

import java.util.List;
import java.util.function.Function;

import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.NodeAnswer;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.call.WrappedFailures;

/**
 * Broadcasts with one client for each node.
 *
 * @param clients creates the clients
 */
public record NodeBroadcast(ProxyRpcClientFactory clients) implements RpcBroadcast {

	@Override
	public <C, R> Flux<NodeAnswer<R>> call(Class<C> contract, Function<C, ? extends Publisher<R>> call) {
		return this.clients.broadcast(contract, (nodes) -> callAll(nodes, contract, call));
	}

	private <C, R> Flux<NodeAnswer<R>> callAll(List<Node> nodes, Class<C> contract,
			Function<C, ? extends Publisher<R>> call) {
		return Flux.fromIterable(nodes)
			.flatMap((node) -> (node.state() == NodeState.DRAINING) ? Mono.just(notCalled(node))
					: call(node, contract, call), Integer.MAX_VALUE);
	}

	private static <R> NodeAnswer<R> notCalled(Node node) {
		return new NodeAnswer<>(node, null, new RpcException(RpcStatus.UNAVAILABLE,
				"Node '%s' was not called, because it is draining.".formatted(node.label())));
	}

	private <C, R> Flux<NodeAnswer<R>> call(Node node, Class<C> contract, Function<C, ? extends Publisher<R>> call) {
		return Flux.defer(() -> call.apply(this.clients.create(contract, node.id())))
			.map((value) -> new NodeAnswer<R>(node, value, null))
			.defaultIfEmpty(new NodeAnswer<>(node, null, null))
			.onErrorResume((failure) -> Mono.just(failed(node, failure)));
	}

	private static <R> NodeAnswer<R> failed(Node node, Throwable failure) {
		return new NodeAnswer<>(node, null, (WrappedFailures.unwrap(failure) instanceof RpcException known) ? known
				: new RpcException(RpcStatus.INTERNAL, "The call failed in this application: see the cause.", failure));
	}

}
