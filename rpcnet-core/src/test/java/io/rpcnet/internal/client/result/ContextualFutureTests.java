package io.rpcnet.internal.client.result;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Sinks;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.CallerResolver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ContextualFuture}.
 */
class ContextualFutureTests {

	private final Sinks.One<String> response = Sinks.one();

	private final CompletableFuture<String> future = ContextualFuture.of(this.response.asMono().toFuture(),
			CallerResolver.NONE, null, null, new PendingCalls().of("shop.Stock.count"));

	static Stream<Method> eachStageRunsInTheContextInWhichItWasAttached() {
		return Stream.of(CompletionStage.class.getMethods()).filter((method) -> method.getParameterCount() > 0);
	}

	@ParameterizedTest
	@MethodSource
	void eachStageRunsInTheContextInWhichItWasAttached(Method attach) throws Exception {
		List<String> seen = new CopyOnWriteArrayList<>();
		Object[] arguments = Stream.of(attach.getParameterTypes()).map((type) -> argument(type, seen)).toArray();
		// A dependent future is like the first
		CompletableFuture<String> shared = this.future.copy();
		List<Object> stages = List.of(as("ada", () -> attach.invoke(shared, arguments)),
				attach.invoke(shared, arguments));
		as("bob", () -> attach.getName().startsWith("exceptionally")
				? this.response.tryEmitError(new IllegalStateException()) : this.response.tryEmitValue("tea"));
		stages.forEach((stage) -> ((CompletableFuture<?>) stage).join());
		assertThat(seen).containsExactlyInAnyOrder("ada", "none");
	}

	@Test
	void cancellingTheFutureCancelsTheCall() {
		this.future.cancel(false);
		assertThat(this.response.currentSubscriberCount()).isZero();
	}

	@Test
	void pollingWithATimeoutLeavesOneStage() {
		for (int i = 0; i < 10; i++) {
			assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> this.future.get(0, TimeUnit.SECONDS));
		}
		assertThat(this.future.getNumberOfDependents()).isOne();
	}

	private Object argument(Class<?> type, List<String> seen) {
		if (type == CompletionStage.class || type == Executor.class) {
			return (type == Executor.class) ? ForkJoinPool.commonPool() : this.future;
		}
		return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { type }, (proxy, method, values) -> {
			seen.add((RpcContext.current() != null) ? RpcContext.current().requestId() : "none");
			return CompletableFuture.completedFuture("done");
		});
	}

	@SuppressWarnings("try")
	private static Object as(String caller, Callable<Object> step) throws Exception {
		try (RpcContext.Scope scope = RpcContext.builder().requestId(caller).build().makeCurrent()) {
			return step.call();
		}
	}

}
