package io.rpcnet.identity;

import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.retry.RetryRegistry;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ContextScheduledExecutorService;
import io.micrometer.context.ContextSnapshotFactory;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import org.slf4j.MDC;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.security.concurrent.DelegatingSecurityContextRunnable;
import org.springframework.security.concurrent.DelegatingSecurityContextScheduledExecutorService;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;
import reactor.util.retry.Retry;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.NodeAnswer;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.client.RpcFallback;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The client's side of {@link CallIdentityTests}: attempts, interceptors, fallbacks,
 * stages and broadcasts have the caller of their call, also on the thread of another
 * user.
 */
@ExtendWith(OutputCaptureExtension.class)
@ParameterizedClass(name = "automatic propagation: {0}")
@ValueSource(booleans = { false, true })
class OutgoingCallerTests {

	private static final String ADA = "ada of ada-ltd";

	private static final String BOB = "bob of bob-ltd";

	private static final String NOBODY = "null of null";

	static final ThreadLocal<String> tenant = new ThreadLocal<>();

	private static final ThreadLocal<String> locale = new ThreadLocal<>();

	private static final List<String> intercepted = new CopyOnWriteArrayList<>();

	/** The number of attempts that still fail. */
	private static final AtomicInteger failures = new AtomicInteger();

	private static volatile Function<RpcContext, String> handler;

	private static volatile Supplier<String> fallback;

	private static volatile RpcClientInterceptor outermost;

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.security.default-rule=permit");

	private static Application app;

	@Parameter
	private boolean auto;

	@BeforeAll
	static void start() {
		ContextRegistry.getInstance().registerThreadLocalAccessor("locale", locale);
		app = nodes
			.start(Application.class, "--rpcnet.dev.enabled=true", "--rpcnet.dev.directory=" + nodes.newDirectory(),
					"--rpcnet.client.timeout=1m", "--rpcnet.client.wait-for-worker=1m",
					"--rpcnet.client.token.relay=true",
					"--rpcnet.client.contracts[caller.Moved].token.relay-from=explicit",
					"--rpcnet.client.contracts[caller.Explicit].token.relay-from=explicit")
			.getBean(Application.class);
	}

	@BeforeEach
	void reset() {
		intercepted.clear();
		failures.set(0);
		fallback = OutgoingCallerTests::current;
		outermost = (call, chain) -> chain.proceed(call.context()).subscribeOn(Schedulers.parallel());
		if (this.auto) {
			Hooks.enableAutomaticContextPropagation();
		}
	}

	@AfterEach
	void disablePropagation() {
		Hooks.disableAutomaticContextPropagation();
		ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
	}

	@AfterAll
	static void stop() {
		ContextRegistry.getInstance().removeThreadLocalAccessor("locale");
	}

	@ParameterizedTest
	@CsvSource({ "false, 0, false", "false, 4, false", "true, 0, false", "true, 4, false", "false, 4, true",
			"true, 4, true" })
	void capturedCallerAppliesToEachStyleOnAnotherUsersThread(boolean explicit, int failing, boolean ownAccessor) {
		if (ownAccessor) {
			registerOwnAccessor();
		}
		Styles client = explicit ? app.explicit : app.accounts;
		Map.of(ADA, as("ada", RpcContext::capture), NOBODY, RpcContext.capture()).forEach((expected, caller) -> {
			failures.set(failing);
			intercepted.clear();
			assertThat(as("bob", () -> inEachStyle(client, caller))).containsOnly(expected);
			assertThat(intercepted).containsOnly(expected);
		});
	}

	@Test
	void fallbackOfAHandlersCallRunsAsItsCallerInAnotherHandler() {
		String seen = inHandler("ada", (ada) -> onNewThread(() -> inHandler("bob", (bob) -> {
			failures.set(4);
			return Set.copyOf(inEachStyle(app.explicit, ada)) + ", then " + current();
		})));
		assertThat(seen).isEqualTo("[%s], then %s", ADA, BOB);
	}

	@Test
	void handlersContextDoesNotMixWithTheValuesOfAnotherThread() {
		assertThat(inHandler("ada",
				(ada) -> onNewThread(() -> as("bob", () -> app.accounts.mono().contextWrite(ada::putInto).block()))))
			.isEqualTo(ADA);
	}

	@Test
	void tenantThatIsWrittenForTheApplicationsAccessorIsSent() {
		registerOwnAccessor();
		Supplier<String> call = () -> app.accounts.mono().contextWrite(Context.of("tenant", "shared")).block();
		assertThat(List.of(as("ada", call), inHandler("ada", (ada) -> call.get()))).containsOnly("ada of shared");
		RpcContext ada = as("ada", RpcContext::capture);
		assertThat(app.accounts.mono().contextWrite(ada::putInto).contextWrite(Context.of("tenant", "bob-ltd")).block())
			.isEqualTo(ADA);
	}

	@Test
	void adviceThatMovesABlockingCallKeepsEachCaller() {
		assertThat(List.of(as("ada", app.retried::isolated), as("bob", app.retried::isolated), app.retried.isolated()))
			.containsExactly(ADA, BOB, NOBODY);
	}

	@Test
	void fallbackKeepsOnlyItsCallersLocale() {
		fallback = () -> String.valueOf(locale.get());
		RpcContext ada = as("ada", RpcContext::capture);
		failures.set(8);
		assertThat(as("ada", () -> inEachStyle(app.accounts, ada))).containsOnly("ada's");
		assertThat(as("bob", () -> inEachStyle(app.accounts, ada))).containsOnly("null");
	}

	@Test
	void fallbackCanChangeTheTenantOfItsCalls() {
		fallback = () -> {
			tenant.set("shared");
			return app.accounts.blocking(null);
		};
		RpcContext ada = as("ada", RpcContext::capture);
		failures.set(1);
		assertThat(as("bob", () -> app.accounts.blocking(ada) + ", " + current())).isEqualTo("ada of shared, " + BOB);
	}

	@Test
	void changesOfABlockingFallbackStayOnItsCallersThread() {
		fallback = () -> {
			locale.set("changed");
			return "";
		};
		failures.set(1);
		assertThat(as("ada", () -> app.accounts.blocking(null) + locale.get())).isEqualTo("changed");
	}

	@Test
	void callInTheStageOfAnotherFutureFailsWithoutItsFallback() {
		CompletableFuture<String> shared = new CompletableFuture<>();
		CompletableFuture<String> stage = shared.thenApply((first) -> app.accounts.blocking(null));
		as("bob", () -> shared.complete(""));
		assertFails(stage, "'caller.Accounts.blocking' was not called", "may work for another user",
				"RpcContext.capture()", "context::putInto", "context.makeCurrent()");
		assertThat(intercepted).isEmpty();
	}

	@Test
	void callThatSendsNothingOfItsThreadWorksInAnyCallback() {
		CompletableFuture<String> shared = new CompletableFuture<>();
		CompletableFuture<String> stage = shared.thenApply((first) -> app.accounts.blocking(null));
		shared.complete("");
		assertThat(stage).isCompletedWithValue(NOBODY);
	}

	@Test
	void fatalErrorOfAFallbackFailsTheFuture() {
		fallback = () -> {
			throw new NoClassDefFoundError();
		};
		failures.set(1);
		assertThat(app.accounts.future(null)).failsWithin(SOON)
			.withThrowableThat()
			.withCauseInstanceOf(NoClassDefFoundError.class);
	}

	@Test
	void userOfTheSubscriberIsAlsoThatOfInterceptorsAndTheFallback() {
		Authentication ada = as("ada", () -> SecurityContextHolder.getContext().getAuthentication());
		failures.set(1);
		assertThat(as("bob",
				() -> app.accounts.mono().contextWrite(ReactiveSecurityContextHolder.withAuthentication(ada)).block()))
			.isEqualTo("ada of bob-ltd");
		assertThat(intercepted).containsExactly("ada of bob-ltd");
	}

	@Test
	@SuppressWarnings("try")
	void interceptorsHaveTheMdcOfTheirCaller() {

		try (MDC.MDCCloseable order = MDC.putCloseable("order", " for order 7")) {
			as("ada", app.retried.advised()::block);
			as("ada", () -> app.accounts.blocking(null));
		}
		assertThat(intercepted).containsOnly(ADA + " for order 7");
	}

	@Test
	@SuppressWarnings("try")
	void threadThatOnlyMakesAHandlersContextCurrentSendsTheReceivedTenant() {
		assertThat(inHandler("ada", (ada) -> onNewThread(() -> {
			try (RpcContext.Scope scope = ada.makeCurrent()) {
				return app.accounts.blocking(null) + ", " + app.accounts.blocking(RpcContext.capture());
			}
		}))).isEqualTo(ADA + ", " + ADA);
	}

	@Test
	@SuppressWarnings("try")
	void interceptorDoesNotGetTheMdcOfTheUserWhoResumesIt() {
		CompletableFuture<String> shared = new CompletableFuture<>();
		outermost = (call, chain) -> Mono.fromFuture(shared).flatMapMany((ready) -> chain.proceed(call.context()));
		CompletableFuture<String> call = onNewThread(() -> as("ada", () -> app.accounts.future(null)));
		try (MDC.MDCCloseable order = MDC.putCloseable("order", " for Bob's order")) {
			as("bob", () -> shared.complete(""));
			assertThat(MDC.get("order")).isEqualTo(" for Bob's order");
		}
		assertThat(call).succeedsWithin(SOON).isEqualTo(ADA);
		assertThat(intercepted).containsExactly(ADA);
	}

	@Test
	void interceptorThatProceedsWithACapturedContextKeepsTheTenantAndTheTimeout() {
		outermost = (call, chain) -> chain.proceed(RpcContext.capture());
		assertThat(as("ada", () -> app.accounts.blocking(null))).isEqualTo(ADA);
		assertThat(inHandler("ada", (ada) -> String.valueOf(ada.remaining()))).startsWith("PT");
	}

	@Test
	void retriesOfASharedMonoKeepEachSubscriber() {
		Mono<String> shared = as("eve", app.retried::advised);
		Supplier<String> retried = () -> {
			failures.set(2);
			return shared.block();
		};
		assertThat(List.of(as("ada", retried), as("bob", retried), retried.get())).containsExactly(ADA, BOB, NOBODY);
		assertThat(intercepted).containsExactly(ADA, ADA, ADA, BOB, BOB, BOB, NOBODY, NOBODY, NOBODY);
	}

	@Test
	void adviceThatRetriesAFutureOnOtherThreadsKeepsEachCaller() {
		Supplier<String> retried = () -> {
			failures.set(1);
			return app.retried.repeated().thenApplyAsync((first) -> app.accounts.blocking(null)).join();
		};
		assertThat(List.of(as("ada", retried), as("bob", retried), retried.get())).containsExactly(ADA, BOB, NOBODY);
		assertThat(intercepted).containsExactly(ADA, ADA, ADA, BOB, BOB, BOB, NOBODY, NOBODY, NOBODY);
	}

	@Test
	void resilience4jDoesNotRepeatACallAsTheUserWhoHasFailedASharedFuture() {
		CompletableFuture<String> shared = new CompletableFuture<>();
		CompletableFuture<String> call = as("ada", () -> retry(DelegatingSecurityContextScheduledExecutorService::new,
				(attempt) -> (attempt == 1) ? shared : app.accounts.future(null)));
		as("bob", () -> shared.completeExceptionally(new IllegalStateException()));
		assertFails(call, "Resilience4j repeats it", "RpcContext.capture()");
		assertThat(intercepted).isEmpty();
	}

	@Test
	void resilience4jDoesNotRepeatACallAnonymously() {
		assertFails(as("ada", () -> retry(UnaryOperator.identity(), OutgoingCallerTests::callThatFailsOnce)),
				"Resilience4j repeats it");
		assertThat(intercepted).containsExactly(ADA);
	}

	@Test
	void resilience4jDoesNotRepeatARefusedCallAnonymously() {
		CompletableFuture<String> shared = new CompletableFuture<>();
		CompletableFuture<String> call = as("ada", () -> retry(OutgoingCallerTests::withMicrometer,
				(attempt) -> (attempt == 1) ? shared : app.accounts.future(null)));
		as("bob", () -> shared.completeExceptionally(new IllegalStateException()));
		assertFails(call, "may work for another user");
		assertThat(intercepted).isEmpty();
	}

	@Test
	void taskOfCodeThatHasLostItsCallerIsNotAnonymous() {
		Executor propagating = (task) -> new Thread(new ContextPropagatingTaskDecorator().decorate(task)).start();
		assertFails(
				as("ada",
						() -> retry(UnaryOperator.identity(), (attempt) -> CompletableFuture
							.supplyAsync(() -> callThatFailsOnce(attempt).join(), propagating))),
				"Resilience4j repeats it");
		assertThat(intercepted).containsExactly(ADA);
	}

	@Test
	@SuppressWarnings("try")
	void resilience4jRepeatsACallWhoseCallerIsNamedOrPropagatedByMicrometer() {
		RpcContext ada = as("ada", RpcContext::capture);
		assertThat(as("bob", () -> retry(DelegatingSecurityContextScheduledExecutorService::new, (attempt) -> {
			try (RpcContext.Scope scope = ada.makeCurrent()) {
				return callThatFailsOnce(attempt);
			}
		}))).succeedsWithin(SOON).isEqualTo(ADA);
		Supplier<String> propagated = () -> retry(OutgoingCallerTests::withMicrometer,
				OutgoingCallerTests::callThatFailsOnce)
			.join();
		assertThat(List.of(as("ada", propagated), propagated.get())).containsExactly(ADA, NOBODY);
	}

	private static ScheduledExecutorService withMicrometer(ScheduledExecutorService plain) {
		return ContextScheduledExecutorService.wrap(plain, ContextSnapshotFactory.builder().build());
	}

	private static CompletableFuture<String> callThatFailsOnce(int attempt) {
		return app.accounts.future(null).thenApply((caller) -> {
			Assert.state(attempt > 1, "Try again");
			return caller;
		});
	}

	private static CompletableFuture<String> retry(UnaryOperator<ScheduledExecutorService> propagation,
			IntFunction<CompletableFuture<String>> attempt) {
		ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
		AtomicInteger attempts = new AtomicInteger();
		return RetryRegistry.of(RetryConfig.custom().waitDuration(Duration.ofMillis(1)).build())
			.retry("accounts")
			.executeCompletionStage(propagation.apply(scheduler), () -> attempt.apply(attempts.incrementAndGet()))
			.whenComplete((caller, failure) -> scheduler.shutdown())
			.toCompletableFuture();
	}

	@Test
	void monoOfAnAdvisedFutureDoesNotGetTheCompletingThread() {
		CompletableFuture<String> shared = pendingAdvisedFuture();
		Supplier<CompletableFuture<String>> subscribe = () -> Mono.fromFuture(shared)
			.map((first) -> current())
			.contextCapture()
			.toFuture();
		List<CompletableFuture<String>> seen = List.of(as("ada", subscribe), as("bob", subscribe));
		as("ada", () -> shared.complete(""));
		assertThat(seen).map(CompletableFuture::join)
			.containsExactly(this.auto ? ADA : NOBODY, this.auto ? BOB : NOBODY);
	}

	@Test
	void stageOfAnAdvisedFutureDoesNotGetTheUserWhoCompletesIt() {
		CompletableFuture<String> advised = pendingAdvisedFuture();
		CompletableFuture<String> ofJob = advised.thenApply((first) -> app.accounts.blocking(null));
		as("ada", () -> advised.complete(""));
		assertThat(ofJob).isCompletedWithValue(NOBODY);
	}

	@Test
	void dependentOfACancelledFutureFailsInsteadOfBecomingAnonymous() {
		CompletableFuture<String> advised = as("ada", OutgoingCallerTests::pendingAdvisedFuture);
		CompletableFuture<String> dependent = CompletableFuture.allOf(advised)
			.handle((value, failure) -> app.accounts.blocking(null));
		as("bob", () -> advised.cancel(true));
		assertFails(dependent, "has lost its caller");
	}

	@Test
	void anonymousTenantsThatShareAnAdvisedFutureStayApart() {
		CompletableFuture<String> shared = pendingAdvisedFuture();
		tenant.set("bob-ltd");
		CompletableFuture<String> stage = shared.thenApply((first) -> current());
		CompletableFuture<String> adapted = Mono.fromFuture(shared).map((first) -> current()).toFuture();
		tenant.set("ada-ltd");
		shared.complete("");
		tenant.remove();
		assertThat(stage).isCompletedWithValue("null of bob-ltd");
		assertThat(adapted).isCompletedWithValue(NOBODY);
	}

	@Test
	void eachStyleFailsInTheDependentOfAFutureThatAStageCompletes() {
		CompletableFuture<String> shared = new CompletableFuture<>();
		List<CompletableFuture<String>> dependents = List.of(shared.thenApply((first) -> app.accounts.blocking(null)),
				shared.thenCompose((first) -> app.accounts.mono().toFuture()),
				shared.thenCompose((first) -> app.retried.repeated()));
		as("ada", () -> app.accounts.future(null).thenAccept(shared::complete));
		dependents.forEach((dependent) -> assertFails(dependent, "was not called"));
	}

	@Test
	void capturedContextHasItsUserUnlessACallbackHasCapturedIt() {
		assertThat(as("ada", RpcContext::capture).principal().getName()).isEqualTo("ada");
		assertThat(inHandler("ada", (ada) -> RpcContext.capture().principal().getName())).isEqualTo("ada");
		assertThat(RpcContext.capture().principal()).isNull();
		CompletableFuture<String> shared = new CompletableFuture<>();
		CompletableFuture<Principal> user = shared.thenApply((first) -> RpcContext.capture().principal());
		as("bob", () -> shared.complete(""));
		assertFails(user, "The captured context has no user");
	}

	@Test
	void handlersContextAsAnArgumentWinsOverTheThread() {
		assertThat(inHandler("ada", (ada) -> onNewThread(() -> inHandler("bob",
				(bob) -> Set.copyOf(inEachStyle(app.accounts, ada.mutate().requestId("derived").build())).toString()))))
			.isEqualTo("[%s]", ADA);
	}

	@Test
	void contextWithOnlyOptionsNamesNoCaller() {
		assertThat(as("ada", () -> inEachStyle(app.accounts, RpcContext.ofDeadlineAfter(SOON)))).containsOnly(ADA);
	}

	@Test
	void callerThatIsPutOverTheWrittenOneWithoutPutIntoFails() {
		RpcContext ada = as("ada", RpcContext::capture);
		RpcContext bob = as("bob", RpcContext::capture);
		assertFails(app.accounts.mono()
			.contextWrite(Context.of(RpcContext.class, bob))
			.contextWrite(ada::putInto)
			.toFuture(), "other code has set another user");
	}

	@Test
	@SuppressWarnings("try")
	void writtenCallerWinsOverOneThatACallbackCopiesFromItsThread() {
		Sinks.One<String> shared = Sinks.one();
		CompletableFuture<String> seen = shared.asMono()
			.flatMap((value) -> app.accounts.mono().contextCapture())
			.contextWrite(as("ada", RpcContext::capture)::putInto)
			.toFuture();
		try (RpcContext.Scope scope = as("bob", RpcContext::capture).makeCurrent()) {
			shared.tryEmitValue("");
		}
		assertThat(seen).succeedsWithin(SOON).isEqualTo(ADA);
	}

	@Test
	void inheritedUserCountsOnlyInATaskThatHasSetIt() {
		SecurityContextHolderStrategy original = SecurityContextHolder.getContextHolderStrategy();
		SecurityContextHolder.setStrategyName(SecurityContextHolder.MODE_INHERITABLETHREADLOCAL);
		try {
			Supplier<String> call = () -> app.retried.plain().block();
			Executor inheriting = (task) -> new Thread(task).start();
			Executor propagating = (task) -> inheriting.execute(new ContextPropagatingTaskDecorator().decorate(task));
			assertFails(as("ada", () -> CompletableFuture.supplyAsync(call, inheriting)),
					"MODE_INHERITABLETHREADLOCAL");
			assertFails(as("ada", () -> CompletableFuture.supplyAsync(call, propagating)),
					"MODE_INHERITABLETHREADLOCAL");
			Executor ofRequest = (task) -> new DelegatingSecurityContextRunnable(() -> propagating.execute(task)).run();
			assertThat(as("ada", () -> CompletableFuture.supplyAsync(call, ofRequest))).succeedsWithin(SOON)
				.isEqualTo(ADA);
		}
		finally {
			SecurityContextHolder.setContextHolderStrategy(original);
		}
	}

	@Test
	void withAutomaticPropagationASharedResultLendsNothingToItsSubscribers() {
		assumeTrue(this.auto);
		Flux<String> broadcast = app.broadcast.call(Accounts.class, Accounts::mono).map(NodeAnswer::value);
		for (Publisher<String> call : List.of(app.retried.plain(), app.retried.declaring(), app.retried.items(),
				app.retried.upload(Flux.just("")), app.accounts.mono(), app.accounts.stream(null), broadcast)) {
			Sinks.One<String> source = Sinks.one();
			Mono<String> called = source.asMono().cache().flatMapMany((first) -> call).last();
			Supplier<CompletableFuture<String>> subscribe = () -> called.contextCapture().toFuture();
			List<CompletableFuture<String>> seen = List.of(as("ada", subscribe),
					Tokens.as(Tokens.of("bob", Tokens.Kind.PLAIN), subscribe));
			CompletableFuture<String> ofJob = subscribe.get().exceptionally((failure) -> NOBODY);
			as("ada", () -> source.tryEmitValue(""));
			assertThat(seen).map(CompletableFuture::join).containsExactly(ADA, "bob of null");
			assertThat(ofJob).succeedsWithin(SOON).isEqualTo(NOBODY);
		}
	}

	@Test
	void inExplicitModeAdviceThatMovesAFutureAwayFromItsCallerFails() {
		RpcContext ada = as("ada", RpcContext::capture);
		assertThat(List.of(app.moved.repeated(null).join(), as("bob", () -> app.moved.repeated(ada)).join()))
			.containsExactly(NOBODY, ADA);
		assertFails(as("ada", () -> app.moved.repeated(null)), "only the thread has a token");
	}

	@Test
	void handlerThatSwitchesTheUserRelaysItsCallersTokenAndWarns(CapturedOutput output) {
		assertThat(inHandler("ada", (ada) -> as("eve", () -> app.accounts.blocking(null)))).isEqualTo("ada of eve-ltd");
		// The run without automatic propagation comes first
		assertThat(StringUtils.countOccurrencesOf(output.toString(), "has another user than its caller"))
			.isEqualTo(this.auto ? 0 : 1);
	}

	@Test
	void ownRetryFailsInsteadOfBecomingAnonymous() {
		failures.set(1);
		Retry once = Retry.fixedDelay(1, Duration.ofMillis(1)).onRetryExhaustedThrow((retry, last) -> last.failure());
		assertFails(as("ada", () -> app.retried.plain().retryWhen(once).toFuture()), "has lost its caller");
		failures.set(1);
		assertThat(as("ada", () -> app.retried.plain().retryWhen(once).contextCapture().block())).isEqualTo(ADA);
	}

	@Test
	void inExplicitModeARetryOfAFailedPublisherFailsAgain() {
		Mono<String> shared = app.explicit.mono();
		Retry once = Retry.fixedDelay(1, Duration.ofMillis(1)).onRetryExhaustedThrow((retry, last) -> last.failure());
		assertThat(shared.contextWrite(as("ada", RpcContext::capture)::putInto).block()).isEqualTo(ADA);
		assertThatIllegalStateException().isThrownBy(() -> as("bob", shared.retryWhen(once)::block))
			.withMessageContaining("only the thread has a token");
		assertThat(shared.block()).isEqualTo(NOBODY);
	}

	@Test
	@SuppressWarnings("try")
	void currentContextBringsItsTenantWhichItsCodeCanChange() {
		RpcContext ada = as("ada", RpcContext::capture);
		assertThat(as("bob", () -> {
			List<String> seen = new ArrayList<>();
			try (RpcContext.Scope scope = ada.makeCurrent()) {
				seen.add(app.accounts.blocking(null));
				tenant.set("shared");
				seen.addAll(List.of(app.accounts.blocking(null), app.accounts.blocking(RpcContext.capture())));
			}
			seen.add(current());
			return seen;
		})).containsExactly(ADA, "ada of shared", "ada of shared", BOB);
	}

	@Test
	void removedTenantStaysRemovedInStages() {
		assertThat(inHandler("ada", (ada) -> {
			tenant.remove();
			return app.accounts.future(null)
				.thenApplyAsync((first) -> first + ", " + app.accounts.blocking(null))
				.join();
		})).isEqualTo("ada of null, ada of null");
	}

	@Test
	void stagesOfASharedFutureKeepTheirCallers() {
		CompletableFuture<String> gate = new CompletableFuture<>();
		CompletableFuture<String> shared = as("eve", () -> app.accounts.future(null).thenCompose((first) -> gate));
		Supplier<CompletableFuture<String>> attach = () -> shared.thenApply((first) -> app.accounts.blocking(null));
		List<CompletableFuture<String>> stages = List.of(as("ada", attach), as("bob", attach), attach.get());
		as("eve", () -> gate.complete("open"));
		assertThat(stages).map(CompletableFuture::join).containsExactly(ADA, BOB, NOBODY);
	}

	@Test
	@SuppressWarnings("try")
	void stageDoesNotGetTheMdcOfTheUserWhoCompletesIt() {
		CompletableFuture<String> call = app.accounts.future(null);
		call.join();
		CompletableFuture<String> shared = call.newIncompleteFuture();
		CompletableFuture<String> stage = as("ada", () -> shared.thenApply((first) -> MDC.get("order")));
		try (MDC.MDCCloseable order = MDC.putCloseable("order", "of Bob")) {
			as("bob", () -> shared.complete(""));
		}
		assertThat(stage).isCompletedWithValue(null);
	}

	@Test
	void broadcastKeepsItsCallerInItsFunctionAndInLaterCalls() {
		Flux<String> shared = app.broadcast
			.call(Accounts.class, (node) -> Flux.concat(Mono.just(current()), node.mono(), node.mono()))
			.map(NodeAnswer::value);
		RpcContext ada = as("ada", RpcContext::capture);
		assertThat(as("bob", () -> shared.contextWrite(ada::putInto).collectList().block())).containsOnly(ADA);
		assertThat(as("bob", () -> shared.collectList().block())).containsOnly(BOB);
		assertThat(shared.collectList().block()).containsOnly(NOBODY);
	}

	private static void assertFails(CompletableFuture<?> call, String... message) {
		assertThat(call).failsWithin(SOON)
			.withThrowableThat()
			.havingRootCause()
			.isInstanceOf(IllegalStateException.class)
			.withMessageContainingAll(message);
	}

	private static void registerOwnAccessor() {
		ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", tenant);
	}

	private static CompletableFuture<String> pendingAdvisedFuture() {
		CompletableFuture<String> advised = app.retried.repeated();
		advised.join();
		return advised.newIncompleteFuture();
	}

	private static List<String> inEachStyle(Styles client, RpcContext caller) {
		return List.of(client.blocking(caller), client.future(caller).join(),
				client.mono().contextWrite(caller::putInto).block(), client.stream(caller).blockLast());
	}

	private static String inHandler(String user, Function<RpcContext, String> code) {
		handler = code;
		return as(user, () -> app.retried.run(null));
	}

	private static <T> T onNewThread(Supplier<T> code) {
		return CompletableFuture.supplyAsync(code, (task) -> new Thread(task).start()).join();
	}

	static <T> T as(String user, Supplier<T> code) {
		tenant.set(user + "-ltd");
		locale.set(user + "'s");
		try {
			return Tokens.as(Tokens.of(user, Tokens.Kind.PLAIN), code);
		}
		finally {
			tenant.remove();
			locale.remove();
		}
	}

	static String current() {
		Authentication user = SecurityContextHolder.getContext().getAuthentication();
		return ((user != null) ? user.getName() : null) + " of " + tenant.get();
	}

	interface Styles {

		String blocking(RpcContext context);

		CompletableFuture<String> future(RpcContext context);

		Mono<String> mono();

		Flux<String> stream(RpcContext context);

	}

	@RpcContract(name = "caller.Accounts")
	interface Accounts extends Styles {

	}

	@RpcContract(name = "caller.Explicit")
	interface Explicit extends Styles {

	}

	@RpcContract(name = "caller.Retried")
	interface Retried {

		@Retryable(delay = 1)
		Mono<String> advised();

		Mono<String> plain();

		String isolated();

		Mono<String> declaring() throws Rejected;

		Flux<String> items() throws Rejected;

		Mono<String> upload(Flux<String> items);

		CompletableFuture<String> repeated();

		String run(RpcContext context);

	}

	@RpcError(type = "caller/rejected")
	@SuppressWarnings("serial")
	public static class Rejected extends RuntimeException {

	}

	@RpcContract(name = "caller.Moved")
	interface Moved {

		CompletableFuture<String> repeated(RpcContext context);

	}

	static class Responder implements Accounts, Explicit {

		@Override
		public String blocking(RpcContext context) {
			return fallback.get();
		}

		@Override
		public CompletableFuture<String> future(RpcContext context) {
			return CompletableFuture.completedFuture(blocking(context));
		}

		@Override
		public Mono<String> mono() {
			return Mono.fromSupplier(() -> blocking(null));
		}

		@Override
		public Flux<String> stream(RpcContext context) {
			return Flux.just(blocking(context));
		}

	}

	@RpcService
	static class Service extends Responder implements Retried, Moved {

		@Override
		public String blocking(RpcContext context) {
			if (failures.getAndDecrement() > 0) {
				throw new RpcException(RpcStatus.ABORTED, "The database restarts.");
			}
			return current();
		}

		@Override
		public Mono<String> advised() {
			return plain();
		}

		@Override
		public Mono<String> plain() {
			return Mono.just(blocking(null));
		}

		@Override
		public String isolated() {
			return blocking(null);
		}

		@Override
		public Mono<String> declaring() {
			return plain();
		}

		@Override
		public Flux<String> items() {
			return plain().flux();
		}

		@Override
		public Mono<String> upload(Flux<String> items) {
			return items.then(plain());
		}

		@Override
		public CompletableFuture<String> repeated(RpcContext context) {
			return future(null);
		}

		@Override
		public CompletableFuture<String> repeated() {
			return future(null);
		}

		@Override
		public String run(RpcContext context) {
			return handler.apply(context);
		}

	}

	static class CurrentTenant implements RpcCallLocal<String> {

		@Override
		public String get() {
			return tenant.get();
		}

		@Override
		public void set(String value) {
			tenant.set(value);
		}

		@Override
		public void send(String value, RpcContext.Builder call) {
			call.metadata(Shop.TENANT, value);
		}

		@Override
		public String receive(RpcContext call) {
			return call.metadata().get(Shop.TENANT);
		}

	}

	@EnableAutoConfiguration
	@EnableResilientMethods
	@Import({ Service.class, CurrentTenant.class, Tokens.class })
	static class Application {

		@RpcClient
		Accounts accounts;

		@RpcClient
		Explicit explicit;

		@RpcClient
		Retried retried;

		@RpcClient
		Moved moved;

		@Autowired
		RpcBroadcast broadcast;

		@Bean
		static RpcFallback<Accounts> accountsFallback() {
			return (failure) -> new Responder();
		}

		@Bean
		static RpcFallback<Explicit> explicitFallback() {
			return (failure) -> new Responder();
		}

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor retryOnOtherThreads() {
			MethodInterceptor retry = (invocation) -> CompletableFuture.completedFuture(invocation)
				.thenComposeAsync(Application::attempt)
				.exceptionallyCompose((failure) -> onNewThread(() -> attempt(invocation)));
			return advise("repeated", retry);
		}

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor bulkhead() {
			return advise("isolated", (invocation) -> onNewThread(() -> attempt(invocation)).join());
		}

		private static Advisor advise(String method, MethodInterceptor advice) {
			NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(advice);
			advisor.setMappedName(method);
			advisor.setClassFilter((type) -> type != Service.class);
			return advisor;
		}

		// As the ProceedingJoinPoint of an aspect does
		@SuppressWarnings("unchecked")
		private static CompletableFuture<String> attempt(MethodInvocation invocation) {
			try {
				Object result = ((ProxyMethodInvocation) invocation).invocableClone().proceed();
				return (result instanceof String text) ? CompletableFuture.completedFuture(text)
						: (CompletableFuture<String>) result;
			}
			catch (Throwable ex) {
				return CompletableFuture.failedFuture(ex);
			}
		}

		@Bean
		@Order(1)
		static RpcClientInterceptor delegating() {
			return (call, chain) -> outermost.intercept(call, chain);
		}

		@Bean
		@Order(2)
		static RpcClientInterceptor recording() {
			return (call, chain) -> {
				intercepted.add(current() + Objects.toString(MDC.get("order"), ""));
				return chain.proceed(call.context());
			};
		}

	}

}
