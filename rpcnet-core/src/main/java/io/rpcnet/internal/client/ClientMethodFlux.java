package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.context.CallerLookup;
import io.rpcnet.internal.context.CallerScope;

/**
 * The return value of a client method with many results. Each subscription makes a call.
 */
final class ClientMethodFlux extends Flux<Object> {

	private final ClientMethod method;

	private final @Nullable Object[] arguments;

	private final @Nullable CallerLookup lookup;

	private final @Nullable FallbackCall fallback;

	private ClientMethodFlux(ClientMethod method, @Nullable Object[] arguments, @Nullable CallerLookup lookup,
			@Nullable FallbackCall fallback) {
		this.method = method;
		this.arguments = arguments;
		this.lookup = lookup;
		this.fallback = fallback;
	}

	static Flux<Object> of(ClientMethod method, @Nullable Object[] arguments, @Nullable CallerLookup lookup,
			@Nullable FallbackCall fallback) {
		return onAssembly(new ClientMethodFlux(method, arguments, lookup, fallback));
	}

	@Override
	public void subscribe(CoreSubscriber<? super Object> actual) {
		MethodSubscription.start(this.method, this.arguments, this.lookup, this.fallback, actual,
				ClientMethodFlux::results);
	}

	private static Flux<Object> results(ClientCall call, @Nullable CallerScope scope) {
		return call.clientMethod().interceptors().isEmpty() ? send(call)
				: new InterceptedCall(call, scope, ClientMethodFlux::send).results();
	}

	private static Flux<Object> send(ClientCall call) {
		Mono<Void> reading = call.fileReading();
		return (reading != null) ? reading.thenMany(ClientCallFlux.of(call)) : ClientCallFlux.of(call);
	}

}
