package io.rpcnet.service;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

import io.rpcnet.Gate;
import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;
import io.rpcnet.RpcNonBlocking;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for services with {@link RpcNonBlocking}, in an application without interceptors.
 */
@ExtendWith(OutputCaptureExtension.class)
class NonBlockingHandlerTests {

	@RegisterExtension
	private static final NodesExtension shared = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext client;

	private static Remote remote;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@BeforeAll
	static void start() {
		shared.join("one",
				shared.start(Server.class,
						"--rpcnet.server.handlers.contracts.quick.methods.cancelled.interrupt-on-cancel=true"),
				Map.of(), "quick", "lambda", "waiting");
		client = shared.start(Client.class);
		remote = client.getBean(Remote.class);
	}

	@Test
	void handlersRunOnTheEventLoop() {
		assertThat(remote.thread("")).startsWith("rpcnet-io-");
		assertThat(remote.optional()).startsWith("rpcnet-io-");
		assertThat(remote.future()).startsWith("rpcnet-io-");
		assertThat(client.getBean(Lambda.class).thread()).startsWith("rpcnet-io-");
	}

	@Test
	void largeRequestIsHandledOffTheEventLoop() {
		assertThat(remote.thread("x".repeat(2_000_000))).startsWith("rpcnet-call-");
	}

	@Test
	void nullInsteadOfAnOptionalOrAFutureIsNoValue() {
		assertThat(remote.nullOptional()).isNull();
		assertThat(remote.nullFuture()).isNull();
	}

	@Test
	void checkedBusinessErrorArrives() {
		assertThatExceptionOfType(ClosedException.class).isThrownBy(remote::fail);
	}

	@Test
	void cancellingTheCallCancelsTheFutureOnlyIfInterruptsAreEnabled() {
		Disposable calls = Mono.when(remote.kept(), remote.cancelled()).subscribe();
		await().until(() -> Service.kept.getNumberOfDependents() > 0 && Service.cancelled.getNumberOfDependents() > 0);
		calls.dispose();
		await().until(Service.cancelled::isCancelled);
		// The event loop has handled both cancellations before this call
		remote.thread("");
		assertThat(Service.kept).isNotDone();
		// Otherwise, the shutdown would wait for it
		Service.kept.complete(null);
	}

	@Test
	void handlerThatBlocksAnywayIsNamedWithTheFix(CapturedOutput output) {
		CompletableFuture<Void> call;
		synchronized (Service.gate) {
			call = remote.blocking().toFuture();
			await().untilAsserted(() -> assertThat(output).containsPattern(
					"'quick.blocking' has blocked the event loop .* If @RpcNonBlocking applies to the method, remove"));
		}
		assertThat(call).succeedsWithin(SOON);
	}

	@Test
	void slowHandlerDoesNotHoldBackABlockingHandlerOfTheSameRead() {
		Waiting waiting = client.getBean(Waiting.class);
		waiting.ping().block(SOON);
		CompletableFuture<Void> calls;
		synchronized (Service.gate) {
			// Calls that start on the client's event loop are sent together
			calls = waiting.ping().then(Mono.defer(() -> Mono.when(waiting.start(), waiting.stall()))).toFuture();
			await().until(WaitingService.started::isDone);
		}
		assertThat(calls).succeedsWithin(SOON);
	}

	@Test
	void whenInterruptsAreConfiguredThenApplicationFailsToStart() {
		assertThatException()
			.isThrownBy(() -> this.nodes.start(Server.class,
					"--rpcnet.server.handlers.contracts.quick.methods.thread.interrupt-on-cancel=true"))
			.havingRootCause()
			.withMessageContaining("@RpcNonBlocking, so it has no thread to interrupt");
	}

	@ParameterizedTest
	@ValueSource(classes = { Helper.class, HelperFactory.class })
	void whenAnnotatedBeanIsNoServiceThenApplicationFailsToStart(Class<?> bean) {
		assertThatException().isThrownBy(() -> this.nodes.start(Server.class, (builder) -> builder.sources(bean)))
			.havingRootCause()
			.withMessageContainingAll("@RpcNonBlocking on " + bean.getName(), "is not a service");
	}

	@RpcContract(name = "quick")
	interface Remote {

		String thread(String padding);

		String optional();

		String future();

		String nullOptional();

		String nullFuture();

		void fail() throws ClosedException;

		Mono<Void> kept();

		Mono<Void> cancelled();

		Mono<Void> blocking();

	}

	@RpcContract(name = "lambda")
	interface Lambda {

		String thread();

	}

	@RpcContract(name = "waiting")
	interface Waiting {

		Mono<Void> ping();

		Mono<Void> start();

		Mono<Void> stall();

	}

	@RpcService
	@RpcContract(name = "waiting")
	public static class WaitingService {

		static final CompletableFuture<Void> started = new CompletableFuture<>();

		public void ping() {
		}

		public void start() {
			started.complete(null);
		}

		@RpcNonBlocking
		public void stall() {
			Service.gate.pass();
		}

	}

	@RpcError(type = "closed")
	static class ClosedException extends Exception {

		private static final long serialVersionUID = 1;

	}

	@RpcService
	@RpcNonBlocking
	@RpcContract(name = "quick")
	public static class Service {

		static final CompletableFuture<Void> kept = new CompletableFuture<>();

		static final CompletableFuture<Void> cancelled = new CompletableFuture<>();

		static final Gate gate = new Gate();

		public String thread(String padding) {
			return Thread.currentThread().getName();
		}

		public Optional<String> optional() {
			return Optional.of(thread(""));
		}

		public CompletableFuture<String> future() {
			return CompletableFuture.completedFuture(thread(""));
		}

		public Optional<String> nullOptional() {
			return null;
		}

		public CompletableFuture<String> nullFuture() {
			return null;
		}

		public void fail() throws ClosedException {
			throw new ClosedException();
		}

		public CompletableFuture<Void> kept() {
			return kept;
		}

		public CompletableFuture<Void> cancelled() {
			return cancelled;
		}

		public void blocking() {
			gate.pass();
		}

	}

	@EnableAutoConfiguration
	@Import({ Service.class, WaitingService.class })
	static class Server {

		@Bean
		@RpcService
		@RpcNonBlocking
		Lambda lambda() {
			return () -> Thread.currentThread().getName();
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = { Remote.class, Lambda.class, Waiting.class })
	static class Client {

	}

	static class Helper {

		@RpcNonBlocking
		void help() {
		}

	}

	static class HelperFactory {

		@Bean
		@RpcNonBlocking
		Runnable helper() {
			return Thread::onSpinWait;
		}

	}

}
