package io.rpcnet;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for calls in which the receiver lacks an enum constant.
 */
class UnknownConstantTests {

	private static final String REASON = "has no constant 'SPAM'";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.timeout=60s", "rpcnet.client.wait-for-worker=60s");

	private static final AtomicInteger loads = new AtomicInteger();

	private static Copy orders;

	@BeforeAll
	static void start() {
		ConfigurableApplicationContext node = nodes.start(Application.class);
		orders = node.getBean(RpcClientFactory.class).create(Copy.class);
	}

	@Test
	void argumentIsInvalid() {
		assertFails(() -> orders.purge(New.SPAM), RpcStatus.INVALID_ARGUMENT);
		assertFails(() -> orders.purgeAll(Flux.just(New.values())).block(), RpcStatus.INVALID_ARGUMENT);
	}

	@Test
	void resultFailsWithoutARetry() {
		assertFails(orders::load, RpcStatus.INTERNAL);
		assertThat(loads).hasValue(1);
	}

	@Test
	void streamEndsAtTheConstant() {
		List<Old> received = new ArrayList<>();
		assertFails(() -> orders.states().doOnNext(received::add).blockLast(), RpcStatus.INTERNAL);
		assertThat(received).containsExactly(Old.OPEN);
	}

	@Test
	void businessErrorIsNotRebuiltWithoutItsValue() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(orders::cancel)
			.matches(RpcException::isBusinessError)
			.withStackTraceContaining(REASON)
			.withStackTraceContaining("@JsonEnumDefaultValue");
	}

	private static void assertFails(ThrowingCallable call, RpcStatus status) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(call)
			.withMessageContainingAll(REASON, "@JsonEnumDefaultValue")
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(status));
	}

	@EnableAutoConfiguration
	@Import(OrderService.class)
	static class Application {

	}

	@RpcContract(name = "shop.Orders")
	interface Orders {

		void purge(Old state);

		Mono<Long> purgeAll(Flux<Old> states);

		@RpcMethod(idempotent = true)
		New load();

		Flux<New> states();

		void cancel() throws NewException;

	}

	@RpcContract(name = "shop.Orders")
	interface Copy {

		void purge(New state);

		Mono<Long> purgeAll(Flux<New> states);

		@RpcMethod(idempotent = true)
		Old load();

		Flux<Old> states();

		void cancel() throws OldException;

	}

	@RpcService
	static class OrderService implements Orders {

		@Override
		public void purge(Old state) {
		}

		@Override
		public Mono<Long> purgeAll(Flux<Old> states) {
			return states.count();
		}

		@Override
		public New load() {
			loads.incrementAndGet();
			return New.SPAM;
		}

		@Override
		public Flux<New> states() {
			return Flux.just(New.OPEN, New.SPAM, New.OPEN);
		}

		@Override
		public void cancel() {
			throw new NewException(New.SPAM);
		}

	}

	enum Old {

		OPEN

	}

	enum New {

		OPEN, SPAM

	}

	@RpcError(type = "shop.WrongState")
	public static class OldException extends RuntimeException {

		private final Old state;

		OldException(Old state) {
			this.state = state;
		}

		public Old getState() {
			return this.state;
		}

	}

	@RpcError(type = "shop.WrongState")
	public static class NewException extends RuntimeException {

		private final New state;

		NewException(New state) {
			this.state = state;
		}

		public New getState() {
			return this.state;
		}

	}

}
