package io.rpcnet.cluster;

import java.util.function.Consumer;

import org.springframework.context.SmartLifecycle;
import reactor.core.publisher.Flux;

import io.rpcnet.Internal;

/**
 * The membership of this node in the cluster. It starts and stops with the application
 * context. Joining continues in the background: if no seed can be reached, the
 * application starts without other members.
 *
 * @since 0.1.0
 */
public interface ClusterMembership {

	/**
	 * The lifecycle phase of membership. It starts after the RPC listener, because it
	 * publishes the listener's address, and stops before the listener.
	 */
	int PHASE = SmartLifecycle.DEFAULT_PHASE - 256;

	/**
	 * Return this node.
	 * @return this node; {@link NodeState#STARTING} until membership has started
	 */
	Node self();

	/**
	 * Return the nodes of the cluster.
	 * @return a live view
	 */
	NodeRegistry nodes();

	/**
	 * Return the workers of the cluster.
	 * @return a live view
	 */
	WorkerRegistry workers();

	/**
	 * Add a listener for cluster events. It is called on the membership thread, one event
	 * at a time, after the registries have changed and before the event is published to
	 * the application context. Exceptions are logged.
	 * @param listener the listener, which must not block
	 */
	@Internal
	void addListener(Consumer<ClusterEvent> listener);

	/**
	 * Return the events of the cluster. Subscribers must not block.
	 * @return a stream that begins when it is subscribed to, on the membership thread
	 */
	default Flux<ClusterEvent> events() {
		return Flux.create((sink) -> addListener(sink::next));
	}

}
