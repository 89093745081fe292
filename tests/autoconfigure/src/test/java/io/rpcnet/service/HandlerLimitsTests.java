package io.rpcnet.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.reactivestreams.Publisher;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the concurrency limits of contracts and methods.
 */
class HandlerLimitsTests {

	private static final String REPORTS = "--rpcnet.server.handlers.contracts.[limits.Reports].";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private ReportService service;

	private Reports reports;

	private void start(String... arguments) {
		ConfigurableApplicationContext worker = this.nodes.start(Worker.class, arguments);
		this.nodes.join("one", worker, Map.of(), "limits.Reports");
		this.service = worker.getBean(ReportService.class);
		this.reports = this.nodes.start(Caller.class).getBean(Reports.class);
	}

	@AfterEach
	void release() {
		if (this.service != null) {
			this.service.release.complete("done");
		}
	}

	@Test
	void limitOfAContractCountsEveryKindOfHandler() {
		start(REPORTS + "max-concurrent-requests=5");
		List<Flux<String>> calls = List.of(this.reports.blocking().flux(), this.reports.future().flux(),
				this.reports.reactive().flux(), this.reports.stream(), this.reports.channel(Flux.just("a")));
		CompletableFuture<List<String>> admitted = Flux.merge(calls).collectList().toFuture();
		awaitBegun(5);
		calls.forEach((call) -> assertRejected(call, "'limits.Reports' is handling 5 requests, the limit set by "
				+ "'rpcnet.server.handlers.contracts[limits.Reports].max-concurrent-requests'"));
		this.service.release.complete("done");
		assertThat(admitted).succeedsWithin(SOON).asInstanceOf(InstanceOfAssertFactories.LIST).hasSize(5);
		assertThat(Flux.merge(calls).count().block(SOON)).isEqualTo(5);
		assertThat(this.service.begun).hasValue(10);
	}

	@Test
	@Tag("slow")
	void limitOfAMethodAppliesWithinThatOfItsContractAndCancellingFreesBoth() {
		start(REPORTS + "max-concurrent-requests=2", REPORTS + "methods.stream.max-concurrent-requests=1");
		Disposable first = this.reports.stream().subscribe();
		awaitBegun(1);
		assertRejected(this.reports.stream(), "'limits.Reports.stream' is handling 1 requests");
		Disposable second = this.reports.reactive().subscribe();
		awaitBegun(2);
		assertRejected(this.reports.reactive(), "'limits.Reports' is handling 2 requests");
		first.dispose();
		this.reports.stream().retry().subscribe();
		awaitBegun(3);
		second.dispose();
	}

	@Test
	@Tag("slow")
	void cancelledHandlerCountsUntilItReturns() {
		start(REPORTS + "max-concurrent-requests=1", REPORTS + "interrupt-on-cancel=false");
		Disposable call = this.reports.blocking().subscribe();
		awaitBegun(1);
		call.dispose();
		Awaitility.await().atMost(SOON).until(this.service.context::isCancelled);
		assertRejected(this.reports.reactive(), "is handling 1 requests");
		this.service.release.complete("done");
		assertThat(this.reports.reactive().retry().block(SOON)).isEqualTo("done");
	}

	@Test
	@Tag("slow")
	void handlerThatAnInterceptorInvokesAfterARejectionCountsAsExecuted() {
		start(REPORTS + "max-concurrent-requests=1", "--retry=true");
		Disposable first = this.reports.reactive().subscribe();
		awaitBegun(1);
		CompletableFuture<String> second = this.reports.unavailable("tea").toFuture();
		Awaitility.await().atMost(SOON).until(() -> this.service.rejections.get() > 0);
		first.dispose();
		assertThat(second).failsWithin(SOON).withThrowableThat().withMessageContaining("No tea");
		assertThat(this.service.begun).hasValue(2);
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "max-concurrent-requests=0, It must be at least 1",
			"methods.stream.max-concurrent-requests=-1, It must be at least 1",
			"max-concurent-requests=1, Did you mean 'max-concurrent-requests'" })
	void invalidLimitPreventsStartup(String property, String message) {
		assertThatException().isThrownBy(() -> start(REPORTS + property)).withStackTraceContaining(message);
	}

	private void awaitBegun(int calls) {
		Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(this.service.begun).hasValue(calls));
	}

	private static void assertRejected(Publisher<String> call, String message) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> Flux.from(call).blockLast(SOON))
			.withMessageContaining(message)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.RESOURCE_EXHAUSTED))
			.havingCause()
			.withMessageContaining("\"executed\":false");
	}

	@RpcContract(name = "limits.Reports")
	interface Reports {

		Mono<String> blocking();

		Mono<String> future();

		Mono<String> reactive();

		Mono<String> unavailable(String item);

		Flux<String> stream();

		Flux<String> channel(Flux<String> items);

	}

	@RpcService
	@RpcContract(name = "limits.Reports")
	public static class ReportService {

		private final AtomicInteger begun = new AtomicInteger();

		private final CompletableFuture<String> release = new CompletableFuture<>();

		private final AtomicInteger rejections = new AtomicInteger();

		private volatile RpcContext context;

		public String blocking(RpcContext context) {
			this.context = context;
			return future().join();
		}

		public CompletableFuture<String> future() {
			this.begun.incrementAndGet();
			return this.release.copy();
		}

		public Mono<String> reactive() {
			return Mono.fromFuture(future());
		}

		public Mono<String> unavailable(String item) {
			this.begun.incrementAndGet();
			return Mono.error(new RpcException(RpcStatus.UNAVAILABLE, "No " + item));
		}

		public Flux<String> stream() {
			return reactive().flux();
		}

		public Flux<String> channel(Flux<String> items) {
			return items.thenMany(stream());
		}

	}

	@EnableAutoConfiguration
	@Import(ReportService.class)
	static class Worker {

		@Bean
		@ConditionalOnBooleanProperty("retry")
		RpcServerInterceptor waitForASlot(ReportService service) {
			return (call, chain) -> Flux.defer(chain::proceed)
				.retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(10))
					.filter((ex) -> ((RpcException) ex).status() == RpcStatus.RESOURCE_EXHAUSTED)
					.doBeforeRetry((signal) -> service.rejections.incrementAndGet()));
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Reports.class)
	static class Caller {

	}

}
