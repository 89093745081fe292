package io.rpcnet.internal.client;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.context.ContextRegistry;
import io.micrometer.context.integration.Slf4jThreadLocalAccessor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Warns once for each method if Reactor hides the thread's context from a call. With
 * automatic context propagation, Reactor replaces the thread-locals by the subscriber's
 * context, which is empty after {@code subscribe()} or {@code toFuture()}. The call does
 * not capture them itself, because the subscriber may be shared by several callers.
 */
public final class HiddenContext {

	private static final Logger logger = LoggerFactory.getLogger(ClientCall.class);

	/** The check adds an operator, so only this many calls of a method get it. */
	private final AtomicInteger checksLeft = new AtomicInteger(SharedResults.CHECKED_CALLS);

	private final AtomicBoolean reported = new AtomicBoolean();

	Mono<Object> check(String route, Mono<Object> result) {
		return isPossible() ? result.transformDeferredContextual((call, context) -> check(route, call, context))
				: result;
	}

	Flux<Object> check(String route, Flux<Object> results) {
		return isPossible() ? results.transformDeferredContextual((call, context) -> check(route, call, context))
				: results;
	}

	private boolean isPossible() {
		return Hooks.isAutomaticContextPropagationEnabled() && this.checksLeft.get() > 0
				&& this.checksLeft.getAndDecrement() > 0;
	}

	private <T> T check(String route, T call, ContextView subscriber) {
		if (subscriber.isEmpty() && threadHasContext() && !this.reported.getAndSet(true)) {
			logger.warn("'{}' is called without the token, trace, request id and deadline of its thread, because "
					+ "'spring.reactor.context-propagation=auto' hides them from subscribe() and toFuture(). "
					+ "Add contextCapture() before that method", route);
		}
		return call;
	}

	// Calls take nothing from the MDC
	private static boolean threadHasContext() {
		return ContextRegistry.getInstance()
			.getThreadLocalAccessors()
			.stream()
			.anyMatch(
					(accessor) -> !Slf4jThreadLocalAccessor.KEY.equals(accessor.key()) && accessor.getValue() != null);
	}

}
