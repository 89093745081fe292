package io.rpcnet.internal.operations;

import java.net.ConnectException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;

import io.rsocket.RSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConnectionCache}.
 */
class ConnectionCacheTests {

	private static final String ADDRESS = "127.0.0.1:1";

	private final VirtualTimeScheduler time = VirtualTimeScheduler.getOrSet();

	private final ConnectionCache cache = new ConnectionCache((address) -> Mono.fromSupplier(Connection::new));

	@AfterEach
	void resetTime() {
		VirtualTimeScheduler.reset();
	}

	@Test
	void connectionStaysOpenWhileItIsUsed() {
		RSocket first = this.cache.to(ADDRESS).block();
		for (int i = 0; i < 3; i++) {
			this.time.advanceTimeBy(Duration.ofSeconds(14));
			assertThat(this.cache.to(ADDRESS).block()).isSameAs(first);
		}
		assertThat(this.cache.isOpen(ADDRESS)).isTrue();
	}

	@Test
	void idleConnectionIsClosed() {
		RSocket first = this.cache.to(ADDRESS).block();
		this.time.advanceTimeBy(Duration.ofSeconds(15));
		assertThat(first.isDisposed()).isTrue();
		assertThat(this.cache.isOpen(ADDRESS)).isFalse();
		assertThat(this.cache.to(ADDRESS).block()).isNotSameAs(first);
	}

	@Test
	void lostConnectionIsReplaced() {
		this.cache.to(ADDRESS).block().dispose();
		assertThat(this.cache.to(ADDRESS).block().isDisposed()).isFalse();
	}

	@Test
	void failureIsNotCached() {
		Iterator<Mono<RSocket>> attempts = List
			.<Mono<RSocket>>of(Mono.error(new ConnectException()), Mono.just(new Connection()))
			.iterator();
		ConnectionCache cache = new ConnectionCache((address) -> attempts.next());
		StepVerifier.create(cache.to(ADDRESS)).verifyError(ConnectException.class);
		assertThat(cache.to(ADDRESS).block()).isNotNull();
	}

	@Test
	void handshakeContinuesAfterItsRequestIsCancelled() {
		ConnectionCache cache = new ConnectionCache(
				(address) -> Mono.delay(Duration.ofSeconds(2)).map((tick) -> new Connection()));
		cache.to(ADDRESS).subscribe().dispose();
		this.time.advanceTimeBy(Duration.ofSeconds(2));
		assertThat(cache.isOpen(ADDRESS)).isTrue();
	}

	private static final class Connection implements RSocket {

		private boolean disposed;

		@Override
		public void dispose() {
			this.disposed = true;
		}

		@Override
		public boolean isDisposed() {
			return this.disposed;
		}

	}

}
