package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.client.result.FutureThreads;
import io.rpcnet.internal.context.CallerLookup;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.contract.ResultStyle;

/**
 * The return value of a client method with one result. Each subscription makes a call.
 */
final class ClientMethodMono extends Mono<Object> implements MethodSubscription.Results {

	private final ClientMethod method;

	private final @Nullable Object[] arguments;

	private final @Nullable CallerLookup lookup;

	private final @Nullable FallbackCall fallback;

	private final @Nullable WaitingCaller waiting;

	private ClientMethodMono(ClientMethod method, @Nullable Object[] arguments, @Nullable CallerLookup lookup,
			@Nullable FallbackCall fallback, @Nullable WaitingCaller waiting) {
		this.waiting = waiting;
		this.method = method;
		this.arguments = arguments;
		this.lookup = lookup;
		this.fallback = fallback;
	}

	static Mono<Object> of(ClientMethod method, @Nullable Object[] arguments, @Nullable CallerLookup lookup,
			@Nullable FallbackCall fallback, @Nullable WaitingCaller waiting) {
		return onAssembly(new ClientMethodMono(method, arguments, lookup, fallback, waiting));
	}

	@Override
	public void subscribe(CoreSubscriber<? super Object> actual) {
		MethodSubscription.start(this.method, this.arguments, this.lookup, this.fallback, actual, this);
	}

	@Override
	public CorePublisher<Object> results(ClientCall call, @Nullable CallerScope scope) {
		CorePublisher<Object> result = call.clientMethod().interceptors().isEmpty() ? send(call, this.waiting)
				: new InterceptedCall(call, scope, (last) -> send(last, null).flux()).result();
		return (call.clientMethod().contractMethod().result().style() == ResultStyle.FUTURE)
				? Mono.from(result).publishOn(FutureThreads.scheduler()) : result;
	}

	private static Mono<Object> send(ClientCall call, @Nullable WaitingCaller waiting) {
		Mono<Void> reading = call.fileReading();
		Mono<Object> result = ClientCallMono.of(call, waiting);
		return (reading != null) ? reading.then(result) : result;
	}

}
