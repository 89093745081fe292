package io.rpcnet.internal.operations;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Keeps connections open for a short time after their last use. Operators query a cluster
 * repeatedly, and a handshake takes longer than a request. Thread-safe.
 */
final class ConnectionCache {

	private static final Duration IDLE = Duration.ofSeconds(15);

	private final Function<String, Mono<RSocket>> opener;

	private final Map<String, Kept> kept = new ConcurrentHashMap<>();

	/**
	 * Create an empty set.
	 * @param opener opens a connection to an address
	 */
	ConnectionCache(Function<String, Mono<RSocket>> opener) {
		this.opener = opener;
	}

	/**
	 * Return the connection to an address, for no longer than ten seconds.
	 */
	Mono<RSocket> to(String address) {
		return Mono.defer(() -> this.kept.compute(address,
				(key, known) -> (known != null && !known.isClosed()) ? known : new Kept(key)).connection);
	}

	/** Return whether a request to an address needs no handshake. */
	boolean isOpen(String address) {
		Kept known = this.kept.get(address);
		return known != null && known.open != null && !known.isClosed();
	}

	/**
	 * Forget a connection that is closing. It takes no more requests, although its socket
	 * may still be open.
	 */
	void discard(String address, RSocket closing) {
		this.kept.computeIfPresent(address, (key, known) -> (known.open != closing) ? known : null);
	}

	private final class Kept {

		private final Mono<RSocket> connection;

		private volatile @Nullable RSocket open;

		// The source is cancelled when it has had no subscriber for the idle time
		private Kept(String address) {
			this.connection = ConnectionCache.this.opener.apply(address)
				.doOnNext((opened) -> this.open = opened)
				.flatMapMany((opened) -> Flux.just(opened).concatWith(Mono.never()).doOnCancel(opened::dispose))
				.doOnError((ex) -> ConnectionCache.this.kept.remove(address, this))
				.doOnCancel(() -> ConnectionCache.this.kept.remove(address, this))
				.replay(1)
				.refCount(1, IDLE, RpcScheduler.TIMERS.get())
				.next();
		}

		private boolean isClosed() {
			RSocket opened = this.open;
			return opened != null && opened.isDisposed();
		}

	}

}
