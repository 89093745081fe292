package io.rpcnet.internal.injection;

import java.util.concurrent.CompletionStage;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ReactiveAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.client.result.ContextualFuture;
import io.rpcnet.internal.client.result.ResultSubscriber;
import io.rpcnet.internal.context.CallerLookup;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.proxy.ClientHandler;

/**
 * The outermost advice of a typed client. It resolves the caller once for each
 * subscription, because inner advice such as {@code @Retryable} subscribes again on other
 * threads. If inner advice replaces a future, its stages still keep their callers.
 */
record CallerAdvice(ClientHandler client) implements MethodInterceptor {

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		ClientMethod method = this.client.find(invocation.getMethod());
		if (method == null) {
			return invocation.proceed();
		}
		ResultStyle style = method.contractMethod().result().style();
		if (style.isReactive()) {
			CallerLookup lookup = method.sendsCaller() ? method.lookUp(invocation.getArguments(), true) : null;
			Object result = invocation.proceed();
			return (result != null && lookup != null) ? resolvingCaller(result, method, lookup) : result;
		}
		CallerSnapshot caller = ThreadCallerAdvice.remember(invocation, method);
		Object result = invocation.proceed();
		return (style == ResultStyle.FUTURE && result instanceof CompletionStage<?> stage) ? ContextualFuture
			.of(stage.toCompletableFuture(), method.callers(), caller, method.tracer(), method.pending()) : result;
	}

	private static Object resolvingCaller(Object result, ClientMethod method, CallerLookup lookup) {
		// Advice also gets the result of a suspend function as one of these two
		if (result instanceof Mono<?> single) {
			return resolvingCaller(single.flux(), method, lookup).singleOrEmpty();
		}
		if (result instanceof Flux<?> many) {
			return resolvingCaller(many, method, lookup);
		}
		ReactiveAdapter adapter = method.contractMethod().result().adapter();
		return (adapter != null)
				? adapter.fromPublisher(resolvingCaller(Flux.from(Publishers.of(adapter, result)), method, lookup))
				: result;
	}

	private static <T> Flux<T> resolvingCaller(Flux<T> results, ClientMethod method, CallerLookup lookup) {
		return Publishers.defer((subscriber) -> {
			CallerScope scope = method.scope(method.resolve(lookup, subscriber.currentContext()),
					subscriber.currentContext());
			return results.contextWrite(scope::putInto)
				.hide()
				.transform(Operators.<T, T>lift((source, actual) -> ResultSubscriber.of(actual, scope.caller(), true)));
		}).hide();
	}

}
