package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.client.context.CallerScope;

/**
 * The return value of a client method with many results. Each subscription makes a call.
 */
final class ClientMethodFlux extends Flux<Object> {

	private final ClientMethod method;

	private final @Nullable Object[] arguments;

	private final CallerTracking tracking;

	private ClientMethodFlux(ClientMethod method, @Nullable Object[] arguments, CallerTracking tracking) {
		this.method = method;
		this.arguments = arguments;
		this.tracking = tracking;
	}

	static Flux<Object> of(ClientMethod method, @Nullable Object[] arguments, CallerTracking tracking) {
		return onAssembly(new ClientMethodFlux(method, arguments, tracking));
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
		Flux<Object> results;
		try {
			CallerScope scope = this.tracking.scope(this.method, this.arguments, actual.currentContext());
			call = ClientCall.of(this.method, this.arguments, this.tracking, scope, actual.currentContext());
			results = call.clientMethod().interceptors().isEmpty() ? send(call)
					: new InterceptedCall(call, scope, ClientMethodFlux::send).results();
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
