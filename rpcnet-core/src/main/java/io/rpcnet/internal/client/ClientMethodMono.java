package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

import io.rpcnet.internal.client.context.FutureThreads;
import io.rpcnet.internal.contract.ResultStyle;

/**
 * The return value of a client method with one result. Each subscription makes a call.
 */
final class ClientMethodMono extends Mono<Object> {

	private final ClientMethod method;

	private final @Nullable Object[] arguments;

	private final @Nullable ClientFallback fallback;

	private ClientMethodMono(ClientMethod method, @Nullable Object[] arguments, @Nullable ClientFallback fallback) {
		this.method = method;
		this.arguments = arguments;
		this.fallback = fallback;
	}

	static Mono<Object> of(ClientMethod method, @Nullable Object[] arguments, @Nullable ClientFallback fallback) {
		return onAssembly(new ClientMethodMono(method, arguments, fallback));
	}

	@Override
	public void subscribe(CoreSubscriber<? super Object> actual) {
		ClientCall call;
		CorePublisher<Object> result;
		try {
			call = ClientCall.of(this.method, this.arguments, this.fallback, actual.currentContext());
			result = result(call);
		}
		catch (Throwable ex) {
			Operators.error(actual, ex);
			return;
		}
		result.subscribe(call.receiver(actual));
	}

	private CorePublisher<Object> result(ClientCall call) {
		CorePublisher<Object> result = this.method.interceptors().isEmpty() ? send(call)
				: new InterceptedCall(call, (last) -> send(last).flux()).result();
		return (this.method.contractMethod().result().style() == ResultStyle.FUTURE)
				? Mono.from(result).publishOn(FutureThreads.scheduler()) : result;
	}

	private static Mono<Object> send(ClientCall call) {
		FileArguments files = call.files();
		return (files != null) ? files.read().then(new ClientCallMono(call)) : new ClientCallMono(call);
	}

}
