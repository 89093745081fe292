package io.rpcnet.client;

import java.util.function.Function;

import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/**
 * Calls all nodes that export a contract, where a client calls one of them. Use it to
 * clear caches, or to collect data from every node. It is a bean wherever there are
 * clients.
 *
 * <pre>
 * broadcast.call(Prices.class, (prices) -&gt; prices.forget("tea"))
 *     .filter((answer) -&gt; answer.failure() != null)
 * </pre>
 *
 * @since 0.1.0
 */
public interface RpcBroadcast {

	/**
	 * Call all nodes that export a contract at the time of the subscription, in parallel.
	 * If there is none, wait as a normal call does.
	 * <p>
	 * A draining node is not called. Its answer has a failure that says so, because the
	 * node may take calls again later, with its present state.
	 * @param <C> the contract
	 * @param <R> the result
	 * @param contract the contract's interface
	 * @param call makes the call with a client of a single node
	 * @return the answers as they arrive: one for each node, or one for each item if the
	 * call returns a stream. A failed call is an answer with a failure, and does not end
	 * the others. Fails only if there is no node
	 */
	<C, R> Flux<NodeAnswer<R>> call(Class<C> contract, Function<C, ? extends Publisher<R>> call);

}
