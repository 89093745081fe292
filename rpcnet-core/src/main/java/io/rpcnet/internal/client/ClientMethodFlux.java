package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.client.context.CallerScope;

/**
 * The return value of a client method with many results. Each subscription makes a call.
 */
final class ClientMethodFlux extends Flux<Object> {

	private final ClientMethod method;

	private final @Nullable Object[] arguments;

	private final CallerTracking tracking;

	private final boolean restored;

	private ClientMethodFlux(ClientMethod method, @Nullable Object[] arguments, CallerTracking tracking,
			boolean restored) {
		this.method = method;
		this.arguments = arguments;
		this.tracking = tracking;
		this.restored = restored;
	}

	static Flux<Object> of(ClientMethod method, @Nullable Object[] arguments, CallerTracking tracking) {
		return onAssembly(new ClientMethodFlux(method, arguments, tracking, false));
	}

	/**
	 * Return a copy behind the operator with which automatic context propagation restores
	 * the subscriber's values. The copy need not check them again.
	 */
	Flux<Object> restoredByReactor() {
		return Flux.from(new ClientMethodFlux(this.method, this.arguments, this.tracking, true));
	}

	@Override
	public void subscribe(CoreSubscriber<? super Object> actual) {
		MethodSubscription.start(this.method, this.arguments, this.tracking, this.restored, actual,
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
