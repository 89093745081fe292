package io.rpcnet.internal.client;

import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;

import io.rpcnet.internal.client.context.CallerScope;

/**
 * The return value of a client method with many results. Each subscription makes a call.
 */
final class ClientMethodFlux extends Flux<Object> {

	private final Invocation invocation;

	private ClientMethodFlux(Invocation invocation) {
		this.invocation = invocation;
	}

	static Flux<Object> of(Invocation invocation) {
		return onAssembly(new ClientMethodFlux(invocation));
	}

	@Override
	public void subscribe(CoreSubscriber<? super Object> actual) {
		ClientCall call;
		Flux<Object> results;
		try {
			CallerScope scope = this.invocation.scope(actual.currentContext());
			call = ClientCall.of(this.invocation, scope, actual.currentContext());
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
