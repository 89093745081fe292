package io.rpcnet.internal.client;

import java.util.function.BiFunction;

import org.jspecify.annotations.Nullable;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Operators;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.client.context.CallerScope;

/**
 * Starts the call of one subscriber to a {@link ClientMethodMono} or
 * {@link ClientMethodFlux}.
 */
final class MethodSubscription {

	private MethodSubscription() {
	}

	/**
	 * Resolve the caller, create the call and subscribe to its results.
	 * @param restored whether Reactor has given this thread the subscriber's values
	 * @param results returns the results of the call
	 */
	@SuppressWarnings("try")
	static void start(ClientMethod method, @Nullable Object[] arguments, CallerTracking tracking, boolean restored,
			CoreSubscriber<? super Object> actual,
			BiFunction<ClientCall, @Nullable CallerScope, CorePublisher<Object>> results) {
		RpcContext.Scope propagated = null;
		ClientCall call;
		CorePublisher<Object> publisher;
		try {
			if (!restored && method.followsSubscriber(arguments)) {
				propagated = CallerScope.propagate(actual.currentContext());
			}
			CallerScope scope = tracking.scope(method, arguments, actual.currentContext());
			call = ClientCall.of(method, arguments, tracking, scope, actual.currentContext());
			publisher = results.apply(call, scope);
		}
		catch (Throwable ex) {
			try (RpcContext.Scope opened = propagated) {
				Operators.error(actual, ex);
			}
			return;
		}
		try (RpcContext.Scope opened = propagated) {
			publisher.subscribe(call.receiver(actual));
			// The call may still be waiting for a node, a token or an interceptor
			EncodedArguments encoded = call.encodedArguments();
			if (encoded != null) {
				encoded.takeSnapshot();
			}
		}
	}

}
