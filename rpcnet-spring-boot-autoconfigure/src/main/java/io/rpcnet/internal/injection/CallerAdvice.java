package io.rpcnet.internal.injection;

import java.util.function.UnaryOperator;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ReactiveAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.proxy.ClientHandler;

/**
 * The outermost advice of a typed client. It resolves the caller once for each
 * subscription, because inner advice such as {@code @Retryable} subscribes again on other
 * threads.
 */
record CallerAdvice(ClientHandler client) implements MethodInterceptor {

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Object result = invocation.proceed();
		ClientMethod method = this.client.find(invocation.getMethod());
		// With automatic propagation, each subscription has the same Reactor context
		// anyway
		if (result == null || method == null || !method.sendsCaller() || Hooks.isAutomaticContextPropagationEnabled()) {
			return result;
		}
		@Nullable Object[] arguments = invocation.getArguments();
		UnaryOperator<Context> resolve = (reactor) -> method.scope(arguments, reactor).putInto(reactor);
		// Advice also gets the result of a suspend function as one of these two
		if (result instanceof Mono<?> single) {
			return single.contextWrite(resolve);
		}
		if (result instanceof Flux<?> many) {
			return many.contextWrite(resolve);
		}
		ContractMethod.Result declared = method.contractMethod().result();
		ReactiveAdapter adapter = declared.adapter();
		return (adapter != null && declared.style() != ResultStyle.FUTURE)
				? adapter.fromPublisher(Flux.from(Publishers.of(adapter, result)).contextWrite(resolve)) : result;
	}

}
