package io.rpcnet.internal.operations;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Connections that stay open for a while, because who looks at a cluster asks again soon,
 * and a handshake takes more time than a question. Thread-safe.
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
				(key, known) -> (known != null && known.use()) ? known : new Kept(key)).connection);
	}

	/** Return whether a request to an address needs no handshake. */
	boolean isOpen(String address) {
		Kept known = this.kept.get(address);
		RSocket open = (known != null) ? known.open : null;
		return open != null && !open.isDisposed();
	}

	/**
	 * Forget a connection that is closing. It takes no more requests, although its socket
	 * may still be open.
	 */
	void discard(String address, RSocket closing) {
		this.kept.computeIfPresent(address, (key, known) -> {
			if (known.open != closing) {
				return known;
			}
			known.watch.dispose();
			return null;
		});
	}

	private void check(String address, Kept connection) {
		this.kept.computeIfPresent(address,
				(key, known) -> (known == connection && known.closeIfIdle()) ? null : known);
	}

	/** Its state changes only while its entry of the map is locked. */
	private final class Kept {

		private final Mono<RSocket> connection;

		private final Disposable watch;

		private long used = System.nanoTime();

		private volatile boolean failed;

		private volatile boolean closed;

		private volatile @Nullable RSocket open;

		private Kept(String address) {
			this.connection = ConnectionCache.this.opener.apply(address)
				.doOnNext(this::opened)
				.doOnError((ex) -> this.failed = true)
				.cache();
			this.watch = Schedulers.parallel()
				.schedulePeriodically(() -> check(address, this), IDLE.toMillis(), IDLE.toMillis() / 2,
						TimeUnit.MILLISECONDS);
		}

		private void opened(RSocket connection) {
			this.open = connection;
			if (this.closed) {
				connection.dispose();
			}
		}

		private boolean use() {
			this.used = System.nanoTime();
			RSocket opened = this.open;
			boolean usable = !this.failed && (opened == null || !opened.isDisposed());
			if (!usable) {
				this.watch.dispose();
			}
			return usable;
		}

		private boolean closeIfIdle() {
			if (System.nanoTime() - this.used < IDLE.toNanos()) {
				return false;
			}
			this.watch.dispose();
			this.closed = true;
			RSocket opened = this.open;
			if (opened != null) {
				opened.dispose();
			}
			return true;
		}

	}

}
