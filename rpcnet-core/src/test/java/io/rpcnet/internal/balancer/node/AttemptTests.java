package io.rpcnet.internal.balancer.node;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;

import io.netty.util.concurrent.ImmediateEventExecutor;
import io.rsocket.RSocket;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.Node;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.connection.TestConnections;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Attempt}.
 */
class AttemptTests {

	private final NodeConnection connection = new NodeConnection(
			Node.builder("one", "one").rpcAddress("127.0.0.1:1").build(),
			(address) -> Mono.just(TestConnections.of(new RSocket() {

				@Override
				public Mono<Void> onClose() {
					return Mono.never();
				}

			})), ImmediateEventExecutor.INSTANCE, () -> {
			}, NodeMonitor.NONE, null);

	@Test
	void afterTheResponseItsConnectionForgetsTheCall() {
		this.connection.start();
		WeakReference<PendingResponse> call = answeredCall();
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
			System.gc();
			return call.get() == null;
		});
	}

	@Test
	void timerIsCancelledWhetherItStartsBeforeOrAfterTheEnd() {
		this.connection.start();
		this.connection.begin();
		Attempt attempt = new Attempt();
		attempt.hold(this.connection);
		List<Disposable> timers = List.of(Disposables.single(), Disposables.single());
		attempt.limitWith(timers.get(0));
		assertThat(timers).noneMatch(Disposable::isDisposed);
		attempt.release();
		attempt.limitWith(timers.get(1));
		assertThat(timers).allMatch(Disposable::isDisposed);
	}

	private WeakReference<PendingResponse> answeredCall() {
		Attempt attempt = new Attempt();
		PendingResponse call = new Call(attempt);
		this.connection.begin();
		attempt.hold(this.connection);
		attempt.await(call);
		attempt.release();
		return new WeakReference<>(call);
	}

	private record Call(Attempt attempt) implements PendingResponse {

		@Override
		public boolean isWaiting() {
			return this.attempt.held() != null;
		}

		@Override
		public void nodeIsUnresponsive() {
		}

	}

}
