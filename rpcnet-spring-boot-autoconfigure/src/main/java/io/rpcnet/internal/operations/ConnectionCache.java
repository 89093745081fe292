package io.rpcnet.internal.operations;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.operations.RemoteNodeClient.Target;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Keeps connections open for a short time after their last use. Operators query a cluster
 * repeatedly, and a handshake takes longer than a request. Thread-safe.
 */
final class ConnectionCache {

	private static final Duration IDLE = Duration.ofSeconds(15);

	private final Function<Target, Mono<ClientConnection>> opener;

	private final Map<Target, Kept> kept = new ConcurrentHashMap<>();

	/**
	 * Create an empty set.
	 * @param opener opens a connection to a node
	 */
	ConnectionCache(Function<Target, Mono<ClientConnection>> opener) {
		this.opener = opener;
	}

	/**
	 * Return the connection to a node, for no longer than ten seconds.
	 */
	Mono<ClientConnection> to(Target target) {
		return Mono.defer(() -> this.kept.compute(target,
				(key, known) -> (known != null && !known.isClosed()) ? known : new Kept(key)).connection);
	}

	/** Return whether a request to a node needs no handshake. */
	boolean isOpen(Target target) {
		Kept known = this.kept.get(target);
		return known != null && known.open != null && !known.isClosed();
	}

	/**
	 * Forget a connection that is closing. It takes no more requests, although its socket
	 * may still be open.
	 */
	void discard(Target target, ClientConnection closing) {
		this.kept.computeIfPresent(target, (key, known) -> (known.open != closing) ? known : null);
	}

	private final class Kept {

		private final Mono<ClientConnection> connection;

		private volatile @Nullable ClientConnection open;

		// The source is cancelled when it has had no subscriber for the idle time
		private Kept(Target target) {
			this.connection = ConnectionCache.this.opener.apply(target)
				.doOnNext((opened) -> this.open = opened)
				.flatMapMany((opened) -> Flux.just(opened).concatWith(Mono.never()).doOnCancel(opened::dispose))
				.doOnError((ex) -> ConnectionCache.this.kept.remove(target, this))
				.doOnCancel(() -> ConnectionCache.this.kept.remove(target, this))
				.replay(1)
				.refCount(1, IDLE, RpcScheduler.TIMERS.get())
				.next();
		}

		private boolean isClosed() {
			ClientConnection opened = this.open;
			return opened != null && opened.isDisposed();
		}

	}

}
