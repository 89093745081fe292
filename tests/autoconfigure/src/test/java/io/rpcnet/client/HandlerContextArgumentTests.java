package io.rpcnet.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.subscriber.TestSubscriber;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.NodesExtension;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.Timeouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/**
 * Tests what a call inherits from a handler's {@link RpcContext}.
 */
@ExtendWith(OutputCaptureExtension.class)
class HandlerContextArgumentTests {

	private static final long MINUTE = Duration.ofMinutes(1).toMillis();

	private static final String HIDDEN = "the deadline that was set with makeCurrent() does not apply";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private Desk client;

	private Service service;

	private ConfigurableApplicationContext node;

	@BeforeEach
	void start() {
		this.node = this.nodes.start(Node.class, "--rpcnet.client.timeout=1d",
				"--spring.task.execution.propagate-context=true");
		this.nodes.join("node", this.node, Map.of(), "argument.Desk");
		this.client = this.node.getBean(RpcClientFactory.class).create(Desk.class);
		this.service = this.node.getBean(Service.class);
	}

	@Test
	void deadlineIsInheritedOnAThreadWithoutTheCall() {
		assertThat(List.of(handle((desk, context) -> onOtherThread(context, desk::remaining)),
				handle((desk, context) -> onOtherThread(context, (given) -> desk.remainingLater(given).block()))))
			.allMatch((remaining) -> remaining <= 60 * MINUTE);
	}

	@Test
	void inheritedDeadlineOnlyShortensATimeout() {
		assertThat(List.of(handle((desk, context) -> desk.withinAMinute(context)),
				handle((desk, context) -> desk.withinAMinute(RpcContext.capture())),
				handle((desk, context) -> desk.withinAMinute(context.mutate().affinity("ada").build()))))
			.allMatch((remaining) -> remaining <= MINUTE);
		assertThat(handle((desk, context) -> desk.withinADay(context))).isBetween(MINUTE, 60 * MINUTE);
	}

	@Test
	void deadlineThatTheHandlerHasChosenReplacesATimeout() {
		assertThat(handle(
				(desk, context) -> desk.withinAMinute(context.mutate().deadlineAfter(Duration.ofMinutes(5)).build())))
			.isBetween(MINUTE, 5 * MINUTE);
	}

	@Test
	void subscriptionWithoutATimeoutOutlivesTheHandlerThatHasStartedIt() {
		TestSubscriber<Long> follower = TestSubscriber.create();
		this.service.handler = (context) -> {
			this.client.follow(context).subscribe(follower);
			return 0L;
		};
		RpcContext hurried = RpcContext.ofDeadlineAfter(Duration.ofSeconds(2));
		this.client.handle(hurried);
		await().atMost(Timeouts.SOON).until(hurried::isExpired);
		int before = follower.getReceivedOnNext().size();
		await().atMost(Timeouts.SOON).until(() -> follower.getReceivedOnNext().size() > before + 10);
		follower.cancel();
	}

	@Test
	void subscriptionEndsIfItsHandlerMissesItsDeadline() {
		CompletableFuture<Long> last = new CompletableFuture<>();
		this.service.handler = (context) -> {
			this.client.follow(context).subscribe(null, last::completeExceptionally);
			return last.join();
		};
		assertThatException().isThrownBy(() -> this.client.handle(RpcContext.ofDeadlineAfter(Duration.ofSeconds(2))));
		assertThat(last).failsWithin(Timeouts.SOON)
			.withThrowableThat()
			.withMessageContainingAll("its own deadline", "withoutInheritedDeadline()");
	}

	@Test
	void failureOfAnInheritedDeadlineNamesTheFix() {
		RpcContext expired = expiredCall();
		assertThatException().isThrownBy(() -> this.client.remaining(expired))
			.withMessageContaining("RpcContext.withoutInheritedDeadline()");
		assertThatException().isThrownBy(() -> this.client.remaining(RpcContext.ofDeadlineAfter(Duration.ofNanos(1))))
			.withMessageNotContaining("withoutInheritedDeadline");
	}

	@Test
	void inheritedDeadlineThatTheCalledNodeNoticesFirstNamesTheFix() {
		CompletableFuture<Throwable> nested = new CompletableFuture<>();
		this.service.handler = (context) -> {
			nested.complete(catchThrowable(() -> this.client.timeOutEarly(context)));
			return 0L;
		};
		assertThatException()
			.isThrownBy(() -> this.client.timeOutEarly(RpcContext.ofDeadlineAfter(Duration.ofMillis(100))));
		catchThrowable(() -> this.client.handle(RpcContext.ofDeadlineAfter(Duration.ofSeconds(2))));
		assertThat(assertThat(nested).succeedsWithin(Timeouts.SOON).actual())
			.hasMessageContaining("RpcContext.withoutInheritedDeadline()");
	}

	@Test
	void workThatMustFinishIsSentAfterTheDeadline() {
		RpcContext expired = expiredCall();
		this.client.note(expired);
		assertThat(this.service.noted).succeedsWithin(Timeouts.SOON).isEqualTo(expired.requestId());
		RpcContext detached = expired.withoutInheritedDeadline();
		assertThat(this.client.remaining(detached)).isGreaterThan(60 * MINUTE);
		assertThat(this.client.follow(detached).take(5).count().block()).isEqualTo(5);
		assertThat(detached.isCancelled()).isTrue();
	}

	@Test
	void eachKindOfContextCanBeDetached() {
		RpcContext options = RpcContext.builder().build().withoutInheritedDeadline();
		List<UnaryOperator<RpcContext>> kinds = List.of(RpcContext::withoutInheritedDeadline, (context) -> options,
				(context) -> RpcContext.capture().withoutInheritedDeadline(),
				(context) -> RpcContext.asApplication().withoutInheritedDeadline().mutate().affinity("ada").build());
		assertThat(kinds).allSatisfy((kind) -> assertThat(List.of(
				handle((desk, context) -> desk.remaining(kind.apply(context))),
				handle((desk, context) -> desk.remainingLater(null).contextWrite(kind.apply(context)::putInto).block()),
				handle((desk, context) -> within(kind.apply(context), () -> desk.remaining(null)))))
			.allMatch((remaining) -> remaining > 60 * MINUTE));
	}

	@Test
	void detachedContextKeepsAChosenDeadline() {
		Duration longer = Duration.ofHours(2);
		assertThat(List.of(handle(
				(desk, context) -> desk.remaining(RpcContext.ofDeadlineAfter(longer).withoutInheritedDeadline())),
				handle((desk, context) -> desk
					.remaining(context.withoutInheritedDeadline().mutate().deadlineAfter(longer).build()))))
			.allMatch((remaining) -> remaining > 60 * MINUTE && remaining <= 120 * MINUTE);
	}

	@Test
	void taskInheritsTheDeadlineOnlyThroughAnArgument() {
		RpcContext options = RpcContext.builder().affinity("ada").build();
		assertThat(List.of(handle((desk, context) -> inTask(() -> desk.remaining(null))),
				handle((desk, context) -> within(options, () -> inTask(() -> desk.remaining(options)))),
				handle((desk, context) -> within(RpcContext.capture(), () -> inTask(() -> desk.remaining(options))))))
			.allMatch((remaining) -> remaining > 60 * MINUTE);
		assertThat(handle((desk, context) -> inTask(() -> desk.remaining(context)))).isLessThanOrEqualTo(60 * MINUTE);
		assertThat(handle((desk, context) -> inScopeOfAMinute(() -> inTask(() -> desk.remaining(null)))))
			.isLessThanOrEqualTo(MINUTE);
	}

	@Test
	void taskSendsTheValuesThatItSets() {
		Tenant tenant = this.node.getBean(Tenant.class);
		LongSupplier task = () -> {
			tenant.set("7");
			return this.client.tenant();
		};
		assertThat(List.of(handle((desk, context) -> inTask(task)),
				handle((desk, context) -> within(RpcContext.capture(), () -> inTask(task)))))
			.containsOnly(7L);
	}

	@Test
	void taskOfASharedCallbackDoesNotUseTheCallerOfItsThread() {
		CompletableFuture<Void> shared = new CompletableFuture<>();
		CompletableFuture<Long> called = shared.thenApply((done) -> inTask(this.client::tenant));
		handle((desk, context) -> {
			this.node.getBean(Tenant.class).set("7");
			shared.complete(null);
			return 0L;
		});
		assertThatException().isThrownBy(called::join).withMessageContaining("was not called");
	}

	@Test
	void decoratorOfSpringBootIsStillInjectedByType() {
		assertThat(this.node.getBean(TaskDecorator.class)).isInstanceOf(ContextPropagatingTaskDecorator.class);
	}

	/** Return the context of a call whose handler has missed its deadline. */
	private RpcContext expiredCall() {
		CompletableFuture<RpcContext> expired = new CompletableFuture<>();
		this.service.handler = (context) -> {
			await().atMost(Timeouts.SOON).until(() -> context.isExpired() && InternalRpcContext.call(context) == null);
			expired.complete(context);
			return 0L;
		};
		assertThatException().isThrownBy(() -> this.client.handle(RpcContext.ofDeadlineAfter(Duration.ofSeconds(2))));
		return assertThat(expired).succeedsWithin(Timeouts.SOON).actual();
	}

	private long inTask(LongSupplier task) {
		return this.node.getBean("applicationTaskExecutor", AsyncTaskExecutor.class)
			.submitCompletable(task::getAsLong)
			.join();
	}

	@Test
	void earlierCaptureThatHidesTheDeadlineOfTheThreadIsReportedOnce(CapturedOutput output) {
		RpcContext earlier = RpcContext.capture();
		assertThat(inScopeOfAMinute(() -> Math.min(this.client.remaining(earlier), this.client.remaining(earlier))))
			.isGreaterThan(Duration.ofMinutes(1).toMillis());
		assertThat(output).containsOnlyOnce(HIDDEN);
	}

	@Test
	void handlerContextThatHidesTheDeadlineOfTheThreadIsReported(CapturedOutput output) {
		handle((desk, context) -> inScopeOfAMinute(() -> desk.remaining(context)));
		assertThat(output).containsOnlyOnce(HIDDEN);
	}

	@Test
	void deadlineThatIsCapturedOrChosenIsNotReported(CapturedOutput output) {
		LongSupplier captured = () -> inScopeOfAMinute(() -> this.client.remaining(RpcContext.capture()));
		assertThat(List.of(captured.getAsLong(), handle((desk, context) -> captured.getAsLong())))
			.allMatch((remaining) -> remaining <= Duration.ofMinutes(1).toMillis());
		RpcContext chosen = RpcContext.capture().mutate().deadlineAfter(Duration.ofHours(1)).build();
		inScopeOfAMinute(() -> this.client.remaining(chosen));
		handle((desk, context) -> inScopeOfAMinute(
				() -> desk.remaining(context.mutate().deadlineAfter(Duration.ofMinutes(2)).build())));
		handle((desk, context) -> desk.remaining(context) + desk.remaining(RpcContext.capture()));
		assertThat(output).doesNotContain(HIDDEN);
	}

	private static long inScopeOfAMinute(LongSupplier call) {
		return within(RpcContext.ofDeadlineAfter(Duration.ofMinutes(1)), call);
	}

	@SuppressWarnings("try")
	private static long within(RpcContext context, LongSupplier call) {
		try (RpcContext.Scope scope = context.makeCurrent()) {
			return call.getAsLong();
		}
	}

	private long handle(BiFunction<Desk, RpcContext, Long> handler) {
		this.service.handler = (context) -> handler.apply(this.client, context);
		return this.client.handle(RpcContext.ofDeadlineAfter(Duration.ofHours(1)));
	}

	private static long onOtherThread(RpcContext context, Function<RpcContext, Long> call) {
		return CompletableFuture.supplyAsync(() -> call.apply(context)).join();
	}

	@RpcContract(name = "argument.Desk")
	interface Desk {

		long handle(RpcContext context);

		long remaining(RpcContext context);

		Mono<Long> remainingLater(RpcContext context);

		@RpcMethod(timeout = "1m")
		long withinAMinute(RpcContext context);

		@RpcMethod(timeout = "1d")
		long withinADay(RpcContext context);

		@RpcMethod(timeout = "none")
		Flux<Long> follow(RpcContext context);

		@RpcMethod(oneway = true)
		void note(RpcContext context);

		long tenant();

		void timeOutEarly(RpcContext context);

	}

	@RpcService
	static class Service implements Desk {

		private final CompletableFuture<String> noted = new CompletableFuture<>();

		private volatile Function<RpcContext, Long> handler;

		@Override
		public void note(RpcContext context) {
			this.noted.complete(context.requestId());
		}

		@Override
		public void timeOutEarly(RpcContext context) {
			while (context.remaining().toMillis() > 7) {
				Thread.onSpinWait();
			}
			throw new RpcException(RpcStatus.DEADLINE_EXCEEDED, "Too late");
		}

		@Override
		public long tenant() {
			return Long.parseLong(RpcContext.current().metadata().getOrDefault("text/x.tenant", "0"));
		}

		@Override
		public long handle(RpcContext context) {
			return this.handler.apply(context);
		}

		@Override
		public long remaining(RpcContext context) {
			return context.remaining().toMillis();
		}

		@Override
		public Mono<Long> remainingLater(RpcContext context) {
			return Mono.just(remaining(context));
		}

		@Override
		public long withinAMinute(RpcContext context) {
			return remaining(context);
		}

		@Override
		public Flux<Long> follow(RpcContext context) {
			return Flux.interval(Duration.ofMillis(20)).onBackpressureDrop();
		}

		@Override
		public long withinADay(RpcContext context) {
			return remaining(context);
		}

	}

	static class Tenant implements RpcCallLocal<String> {

		private final ThreadLocal<String> current = new ThreadLocal<>();

		@Override
		public String get() {
			return this.current.get();
		}

		@Override
		public void set(String value) {
			this.current.set(value);
		}

		@Override
		public void send(String value, RpcContext.Builder call) {
			call.metadata("text/x.tenant", value);
		}

		@Override
		public String receive(RpcContext call) {
			return call.metadata().get("text/x.tenant");
		}

	}

	@EnableAutoConfiguration
	@Import({ Service.class, Tenant.class })
	static class Node {

	}

}
