package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;

/**
 * The return value of a client method with many results. Each subscription makes a call.
 */
final class ClientMethodFlux extends Flux<Object> {

	private final ClientMethod method;

	private final @Nullable Object[] arguments;

	private final @Nullable ClientFallback fallback;

	private ClientMethodFlux(ClientMethod method, @Nullable Object[] arguments, @Nullable ClientFallback fallback) {
		this.method = method;
		this.arguments = arguments;
		this.fallback = fallback;
	}

	static Flux<Object> of(ClientMethod method, @Nullable Object[] arguments, @Nullable ClientFallback fallback) {
		return onAssembly(new ClientMethodFlux(method, arguments, fallback));
	}

	@Override
	public void subscribe(CoreSubscriber<? super Object> actual) {
		ClientCall call;
		Flux<Object> results;
		try {
			call = ClientCall.of(this.method, this.arguments, this.fallback, actual.currentContext());
			results = this.method.interceptors().isEmpty() ? send(call)
					: new InterceptedCall(call, ClientMethodFlux::send).results();
		}
		catch (Throwable ex) {
			Operators.error(actual, ex);
			return;
		}
		results.subscribe(call.receiver(actual));
	}

	private static Flux<Object> send(ClientCall call) {
		FileArguments files = call.files();
		return (files != null) ? files.read().thenMany(ClientCallFlux.of(call)) : ClientCallFlux.of(call);
	}

}
