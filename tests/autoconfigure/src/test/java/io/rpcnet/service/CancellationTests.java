package io.rpcnet.service;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for handlers whose call is cancelled.
 */
@ExtendWith(OutputCaptureExtension.class)
class CancellationTests {

	private static final String METHODS = "--rpcnet.server.handlers.contracts[bank.Accounts].methods.";

	private static final String LATE_FAILURE = "failed after its call had ended";

	@RegisterExtension
	private static final NodesExtension shared = NodesExtension.standalone();

	private static Setup usual;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@BeforeAll
	static void start() {
		usual = Setup.start(shared, "--rpcnet.server.handlers.max-threads=1",
				"--rpcnet.server.max-concurrent-requests=2", METHODS + "report.interrupt-on-cancel=true",
				METHODS + "write-file.interrupt-on-cancel=true");
	}

	@AfterEach
	void reset() {
		usual.finishHandlers();
		usual.gate().reset();
	}

	@Test
	void whenCallerCancelsThenTransactionCompletes() {
		assertTransactionSurvives(usual);
	}

	@Test
	@Tag("slow")
	void whenHandlersRunOnTheSchedulerOfTheApplicationThenTransactionCompletes() {
		assertTransactionSurvives(Setup.start(this.nodes, "--bank.own-scheduler=true"));
	}

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	void whenHandlersRunOnVirtualThreadsThenTransactionCompletes() {
		assertTransactionSurvives(Setup.start(this.nodes, "--spring.threads.virtual.enabled=true"));
	}

	private void assertTransactionSurvives(Setup setup) {
		Disposable call = setup.accounts().transfer(null).subscribe();
		assertThat(setup.awaitHandler().isCancelled()).isFalse();
		call.dispose();
		assertCompletes(setup);
	}

	private void assertCompletes(Setup setup) {
		setup.awaitCancelled();
		setup.finishHandlers();
		assertThat(setup.gate().left).containsExactly("released");
		assertThat(setup.total()).isEqualTo(200);
	}

	@Test
	@Tag("slow")
	void whenDeadlinePassesThenTransactionCompletes() {
		// On a busy machine, the deadline may pass before the handler starts
		Awaitility.await().atMost(SOON).until(() -> {
			assertFails(usual.accounts().transfer(RpcContext.ofDeadlineAfter(Duration.ofMillis(300))),
					RpcStatus.DEADLINE_EXCEEDED);
			return !usual.gate().entered.isEmpty();
		});
		assertCompletes(usual);
	}

	@Test
	@Tag("slow")
	void whenConnectionIsLostThenTransactionCompletes() throws Exception {
		try (Relay link = new Relay()) {
			link.leadTo(usual.server().getBean(RpcServer.class).address().getPort());
			Setup.client(this.nodes, "127.0.0.1:" + link.port()).transfer(null).onErrorComplete().subscribe();
			usual.awaitHandler();
		}
		assertCompletes(usual);
	}

	@Test
	void whenChannelIsCancelledThenItsHandlerFailsAndRollsBack() {
		Disposable call = usual.accounts().withdraw(Flux.just(10).concatWith(Flux.never()), null).subscribe();
		usual.awaitHandler();
		call.dispose();
		Awaitility.await().atMost(SOON).until(() -> !usual.gate().left.isEmpty());
		usual.finishHandlers();
		assertThat(usual.total()).isEqualTo(200);
	}

	@Test
	void whenDeadlineOfAChannelPassesThenItsHandlerFailsAndRollsBack() {
		Awaitility.await().atMost(SOON).until(() -> {
			assertFails(usual.accounts()
				.withdraw(Flux.just(10).concatWith(Flux.never()), RpcContext.ofDeadlineAfter(Duration.ofMillis(300))),
					RpcStatus.DEADLINE_EXCEEDED);
			return !usual.gate().entered.isEmpty();
		});
		usual.finishHandlers();
		assertThat(usual.total()).isEqualTo(200);
	}

	@Test
	void cancelledHandlerCountsForTheLimitUntilItReturnsAndQueuedOneNeverStarts() {
		Disposable running = usual.accounts().transfer(null).subscribe();
		usual.awaitHandler();
		running.dispose();
		usual.awaitCancelled();
		Disposable queued = usual.accounts().transfer(null).subscribe();
		Awaitility.await().atMost(SOON).until(() -> usual.calls().requests() == 1);
		assertFails(usual.accounts().ping(), RpcStatus.RESOURCE_EXHAUSTED);
		queued.dispose();
		Awaitility.await().atMost(SOON).until(() -> usual.calls().requests() == 0);
		usual.finishHandlers();
		// The only thread takes this call after the cancelled one
		usual.accounts().report().block(SOON);
		assertThat(usual.gate().entered).hasSize(2);
	}

	@Test
	void methodThatAsksForInterruptsIsInterruptedWithoutAWarning(CapturedOutput output) {
		cancel(usual.accounts().report());
		Awaitility.await().atMost(SOON).until(() -> usual.gate().left.contains("interrupted"));
		usual.finishHandlers();
		assertThat(output).doesNotContain("'bank.Accounts.report' " + LATE_FAILURE);
	}

	@Test
	void damageOfAnInterruptIsLogged(CapturedOutput output) {
		cancel(usual.accounts().writeFile());
		awaitLog(output, "'bank.Accounts.writeFile' " + LATE_FAILURE, "ClosedByInterruptException");
	}

	@Test
	@Tag("slow")
	void failedFutureOfACancelledHandlerIsLogged(CapturedOutput output) {
		cancel(usual.accounts().failLater());
		usual.awaitCancelled();
		usual.finishHandlers();
		awaitLog(output, "'bank.Accounts.failLater' " + LATE_FAILURE, "The ledger is closed");
	}

	@Test
	void futureOfACancelledCallContinuesAndItsFailureIsLogged(CapturedOutput output) {
		Disposable call = usual.accounts().failElsewhere().subscribe();
		Awaitility.await().atMost(SOON).until(() -> usual.gate().elsewhere.getNumberOfDependents() > 0);
		call.dispose();
		Awaitility.await().atMost(SOON).until(() -> usual.calls().requests() == 0);
		assertThat(usual.calls().cancelledHandlers()).containsKey("bank.Accounts.failElsewhere");
		usual.gate().elsewhere.completeExceptionally(new IllegalStateException("The export has failed"));
		usual.finishHandlers();
		awaitLog(output, "'bank.Accounts.failElsewhere' " + LATE_FAILURE, "The export has failed");
	}

	@Test
	void checkedBusinessErrorOfACancelledCallIsNoWarning(CapturedOutput output) {
		cancel(usual.accounts().refuse());
		usual.awaitCancelled();
		usual.finishHandlers();
		assertThat(output).doesNotContain("'bank.Accounts.refuse' " + LATE_FAILURE);
	}

	@Test
	void failureOfACancelledPublisherIsLogged(CapturedOutput output) {
		cancel(usual.accounts().failReactively());
		awaitLog(output, "'bank.Accounts.failReactively' " + LATE_FAILURE);
	}

	private void cancel(Mono<Void> call) {
		Disposable subscription = call.subscribe();
		usual.awaitHandler();
		subscription.dispose();
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "interrupt-on-cancel", "contracts.bankaccounts.interrupt-on-cancel" })
	void propertyEnablesInterrupts(String property) {
		Setup setup = Setup.start(this.nodes, "--rpcnet.server.handlers.%s=true".formatted(property));
		Disposable call = setup.accounts().report().subscribe();
		setup.awaitHandler();
		call.dispose();
		Awaitility.await().atMost(SOON).until(() -> setup.gate().left.contains("interrupted"));
	}

	@Test
	@Tag("slow")
	void shutdownWaitsForAHandlerThatTheDrainHasCutOff() {
		Setup setup = Setup.start(this.nodes, "--rpcnet.lifecycle.drain-timeout=1ms",
				"--rpcnet.lifecycle.stream-drain-timeout=1ms");
		RpcDrain drain = setup.server().getBean(RpcDrain.class);
		CompletableFuture<Void> call = setup.accounts().transfer(null).toFuture();
		setup.awaitHandler();
		CompletableFuture<Void> stopped = CompletableFuture.runAsync(setup.server()::stop);
		assertFails(Mono.fromFuture(call), RpcStatus.ABORTED);
		Awaitility.await()
			.atMost(SOON)
			.during(Duration.ofMillis(100))
			.until(() -> drain.state() == RpcDrain.State.DRAINING);
		assertCompletes(setup);
		assertThat(stopped).succeedsWithin(SOON);
	}

	@Test
	@Tag("slow")
	void whenHandlerOutlastsTheShutdownThenItIsNamedAndNotInterrupted(CapturedOutput output) {
		Setup setup = Setup.start(this.nodes, "--rpcnet.lifecycle.drain-timeout=1ms",
				"--spring.lifecycle.timeout-per-shutdown-phase=1s");
		setup.accounts().report().onErrorComplete().subscribe();
		setup.awaitHandler();
		setup.server().close();
		awaitLog(output, "handlers of cancelled calls are still running: {bank.Accounts.report=1}");
		setup.finishHandlers();
		assertThat(setup.gate().left).containsExactly("released");
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			[bank.Acounts].interrupt-on-cancel                | Did you mean 'bank.Accounts'?
			[bank.Accounts].methods.reprot.interrupt-on-cancel | Did you mean 'report'?
			[bank.Accounts].methods.report.interrupt           | Did you mean 'interrupt-on-cancel'?
			[bank.Accounts].methods.ping.interrupt-on-cancel   | has no thread to interrupt
			""")
	void propertyWithoutEffectPreventsStartup(String property, String message) {
		assertThatException()
			.isThrownBy(() -> this.nodes.start(Bank.class, "--rpcnet.server.handlers.contracts" + property + "=true"))
			.havingRootCause()
			.withMessageContaining(message);
	}

	private static void assertFails(Mono<?> call, RpcStatus status) {
		StepVerifier.create(call)
			.expectErrorSatisfies((failure) -> assertThat(((RpcException) failure).status()).isEqualTo(status))
			.verify(SOON);
	}

	private static void awaitLog(CapturedOutput output, String... texts) {
		Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(output).contains(texts));
	}

	/** A bank and its caller. */
	private record Setup(ConfigurableApplicationContext server, Bank.Accounts accounts, Bank.Gate gate,
			InFlightCalls calls) {

		static Setup start(NodesExtension nodes, String... arguments) {
			ConfigurableApplicationContext server = nodes.start(Bank.class, arguments);
			return new Setup(server, client(nodes, server.getBean(RpcServer.class).advertisedAddress()),
					server.getBean(Bank.Gate.class), server.getBean(RequestLimits.class).inFlight());
		}

		static Bank.Accounts client(NodesExtension nodes, String address) {
			return nodes
				.start(Caller.class, "--rpcnet.client.contracts[bank.Accounts].addresses=" + address,
						"--rpcnet.client.timeout=1m")
				.getBean(Bank.Accounts.class);
		}

		RpcContext awaitHandler() {
			return Awaitility.await().atMost(SOON).until(this.gate.entered::peek, Objects::nonNull);
		}

		void awaitCancelled() {
			Awaitility.await().atMost(SOON).until(() -> !this.calls.cancelledHandlers().isEmpty());
			assertThat(awaitHandler().isCancelled()).isTrue();
			assertThat(awaitHandler().mutate().deadlineAfter(SOON).build().isCancelled()).isTrue();
		}

		void finishHandlers() {
			this.gate.open.countDown();
			Awaitility.await()
				.atMost(SOON)
				.until(() -> this.calls.requests() + this.calls.streams() == 0
						&& this.calls.cancelledHandlers().isEmpty());
		}

		int total() {
			return Bank.total(this.server.getBean(DataSource.class));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Bank.Accounts.class)
	static class Caller {

	}

}
