package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.internal.client.context.CallerScope;

/**
 * One invocation of a client method. Each subscription to its result makes a call.
 *
 * @param check null if calls send nothing of their caller
 * @param fallback null unless this copy belongs to one subscription with a fallback
 */
record Invocation(ClientMethod method, @Nullable Object[] arguments, @Nullable ThreadCallerCheck check,
		@Nullable FallbackCall fallback) {

	Invocation(ClientMethod method, @Nullable Object[] arguments) {
		this(method, arguments, method.sendsCaller() ? new ThreadCallerCheck() : null, null);
	}

	Invocation with(FallbackCall fallback) {
		return new Invocation(this.method, this.arguments, this.check, fallback);
	}

	/**
	 * Resolve the caller of a subscription, if application code needs its thread-locals.
	 * Return null otherwise.
	 */
	@Nullable CallerScope scope(ContextView reactor) {
		if (this.fallback != null) {
			return this.fallback.scope();
		}
		return (this.check != null && !this.method.interceptors().isEmpty())
				? this.method.scope(this.arguments, reactor) : null;
	}

}
