package io.rpcnet.internal.balancer.node;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.util.retry.Retry;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.RemoteFailure;

/**
 * What is known of the methods of the node at the other end of a connection. They never
 * change while it runs. A new connection may lead to its successor, and starts without
 * knowledge.
 * <p>
 * The node is only asked if a call needs them. Thread-safe.
 */
public final class KnownMethods {

	private static final Logger logger = LoggerFactory.getLogger(KnownMethods.class);

	/** A node that rejects more methods is asked for those that it has. */
	private static final int MANY = 16;

	/** Limited, as the routes of forwarded calls come from the network. */
	private static final int MAX_REJECTED = 1000;

	private final RSocket node;

	private final Runnable changed;

	private final AtomicBoolean requested = new AtomicBoolean();

	private final Set<Rejection> rejected = ConcurrentHashMap.newKeySet();

	private volatile @Nullable Set<NodeMethod> listed;

	/**
	 * Create the knowledge of a new connection.
	 * @param changed is run when more is known
	 */
	KnownMethods(RSocket node, Runnable changed) {
		this.node = node;
		this.changed = changed;
	}

	/** Return whether the node certainly does not have a method for a caller. */
	public boolean isMissing(NodeMethod method, long signature) {
		Set<NodeMethod> known = this.listed;
		// A director may forward a contract that it does not export itself
		return (known != null && !known.contains(method) && known.contains(method.any()))
				|| this.rejected.contains(new Rejection(method, signature));
	}

	/** Record that the node has rejected a call because it does not have the method. */
	public void reject(NodeMethod method, long signature) {
		if (this.rejected.size() < MAX_REJECTED && this.rejected.add(new Rejection(method, signature))) {
			this.changed.run();
		}
		if (this.rejected.size() > MANY) {
			ask();
		}
	}

	/** Ask the node for its methods, once. */
	public void ask() {
		if (this.requested.compareAndSet(false, true)) {
			NodeCatalog.request(this.node)
				.retryWhen(Retry.backoff(10, Duration.ofSeconds(1))
					.scheduler(RpcScheduler.TIMERS.get())
					.filter(KnownMethods::isBusy))
				.subscribe(this::learn, this::giveUp);
		}
	}

	private static boolean isBusy(Throwable failure) {
		return RemoteFailure.of(failure).hasStatus(RpcStatus.RESOURCE_EXHAUSTED);
	}

	private void learn(Set<NodeMethod> methods) {
		this.listed = methods;
		this.changed.run();
	}

	private void giveUp(Throwable failure) {
		logger.debug("Cannot get the list of methods from a node: {}", Printable.text(failure));
	}

	// A director's callers may mean different interfaces by one route
	private record Rejection(NodeMethod method, long signature) {

	}

}
