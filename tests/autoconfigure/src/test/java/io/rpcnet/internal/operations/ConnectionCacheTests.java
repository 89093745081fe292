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

import io.rpcnet.internal.connection.TestConnections;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConnectionCache}.
 */
class ConnectionCacheTests {

	private static final RemoteNodeClient.Target TARGET = new RemoteNodeClient.Target("id", "127.0.0.1:1");

	private final VirtualTimeScheduler time = VirtualTimeScheduler.getOrSet();

	private final ConnectionCache cache = new ConnectionCache(
			(target) -> Mono.fromSupplier(Connection::new).map(TestConnections::of));

	@AfterEach
	void resetTime() {
		VirtualTimeScheduler.reset();
	}

	@Test
	void connectionStaysOpenWhileItIsUsed() {
		RSocket first = this.cache.to(TARGET).block();
		for (int i = 0; i < 3; i++) {
			this.time.advanceTimeBy(Duration.ofSeconds(14));
			assertThat(this.cache.to(TARGET).block()).isSameAs(first);
		}
		assertThat(this.cache.isOpen(TARGET)).isTrue();
	}

	@Test
	void idleConnectionIsClosed() {
		RSocket first = this.cache.to(TARGET).block();
		this.time.advanceTimeBy(Duration.ofSeconds(15));
		assertThat(first.isDisposed()).isTrue();
		assertThat(this.cache.isOpen(TARGET)).isFalse();
		assertThat(this.cache.to(TARGET).block()).isNotSameAs(first);
	}

	@Test
	void lostConnectionIsReplaced() {
		this.cache.to(TARGET).block().dispose();
		assertThat(this.cache.to(TARGET).block().isDisposed()).isFalse();
	}

	@Test
	void failureIsNotCached() {
		Iterator<Mono<RSocket>> attempts = List
			.<Mono<RSocket>>of(Mono.error(new ConnectException()), Mono.just(new Connection()))
			.iterator();
		ConnectionCache cache = new ConnectionCache((target) -> attempts.next().map(TestConnections::of));
		StepVerifier.create(cache.to(TARGET)).verifyError(ConnectException.class);
		assertThat(cache.to(TARGET).block()).isNotNull();
	}

	@Test
	void handshakeContinuesAfterItsRequestIsCancelled() {
		ConnectionCache cache = new ConnectionCache(
				(target) -> Mono.delay(Duration.ofSeconds(2)).map((tick) -> TestConnections.of(new Connection())));
		cache.to(TARGET).subscribe().dispose();
		this.time.advanceTimeBy(Duration.ofSeconds(2));
		assertThat(cache.isOpen(TARGET)).isTrue();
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
