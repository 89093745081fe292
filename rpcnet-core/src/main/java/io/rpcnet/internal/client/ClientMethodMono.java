package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;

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

	private final boolean restored;

	private ClientMethodMono(ClientMethod method, @Nullable Object[] arguments, CallerTracking tracking,
			boolean restored) {
		this.method = method;
		this.arguments = arguments;
		this.tracking = tracking;
		this.restored = restored;
	}

	static Mono<Object> of(ClientMethod method, @Nullable Object[] arguments, CallerTracking tracking) {
		return onAssembly(new ClientMethodMono(method, arguments, tracking, false));
	}

	/**
	 * Return a copy behind the operator with which automatic context propagation restores
	 * the subscriber's values. The copy need not check them again.
	 */
	Mono<Object> restoredByReactor() {
		return Mono.from(new ClientMethodMono(this.method, this.arguments, this.tracking, true));
	}

	@Override
	public void subscribe(CoreSubscriber<? super Object> actual) {
		MethodSubscription.start(this.method, this.arguments, this.tracking, this.restored, actual,
				ClientMethodMono::result);
	}

	private static CorePublisher<Object> result(ClientCall call, @Nullable CallerScope scope) {
		CorePublisher<Object> result = call.clientMethod().interceptors().isEmpty() ? send(call)
				: new InterceptedCall(call, scope, (last) -> send(last).flux()).result();
		return (call.clientMethod().contractMethod().result().style() == ResultStyle.FUTURE)
				? Mono.from(result).publishOn(FutureThreads.scheduler()) : result;
	}

	private static Mono<Object> send(ClientCall call) {
		Mono<Void> reading = call.fileReading();
		return (reading != null) ? reading.then(new ClientCallMono(call)) : new ClientCallMono(call);
	}

}
