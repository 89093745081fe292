package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.client.context.CallerScope;
import io.rpcnet.internal.client.context.FutureThreads;
import io.rpcnet.internal.contract.ResultStyle;

/**
 * The return value of a client method with one result. Each subscription makes a call.
 */
final class ClientMethodMono extends Mono<Object> {

	private final ClientMethod method;

	private final @Nullable Object[] arguments;

	private final CallerTracking tracking;

	private ClientMethodMono(ClientMethod method, @Nullable Object[] arguments, CallerTracking tracking) {
		this.method = method;
		this.arguments = arguments;
		this.tracking = tracking;
	}

	static Mono<Object> of(ClientMethod method, @Nullable Object[] arguments, CallerTracking tracking) {
		return onAssembly(new ClientMethodMono(method, arguments, tracking));
	}

	@Override
	@SuppressWarnings("try")
	public void subscribe(CoreSubscriber<? super Object> actual) {
		try (RpcContext.Scope propagated = this.method.propagate(this.arguments, actual.currentContext())) {
			call(actual);
		}
	}

	private void call(CoreSubscriber<? super Object> actual) {
		ClientCall call;
		CorePublisher<Object> result;
		try {
			CallerScope scope = this.tracking.scope(this.method, this.arguments, actual.currentContext());
			call = ClientCall.of(this.method, this.arguments, this.tracking, scope, actual.currentContext());
			result = result(call, scope);
		}
		catch (Throwable ex) {
			Operators.error(actual, ex);
			return;
		}
		result.subscribe(call.receiver(actual));
	}

	private static CorePublisher<Object> result(ClientCall call, @Nullable CallerScope scope) {
		CorePublisher<Object> result = call.clientMethod().interceptors().isEmpty() ? send(call)
				: new InterceptedCall(call, scope, (last) -> send(last).flux()).result();
		return (call.clientMethod().contractMethod().result().style() == ResultStyle.FUTURE)
				? Mono.from(result).publishOn(FutureThreads.scheduler()) : result;
	}

	private static Mono<Object> send(ClientCall call) {
		FileArguments files = call.files();
		return (files != null) ? files.read().then(new ClientCallMono(call)) : new ClientCallMono(call);
	}

}
