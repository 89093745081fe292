package io.rpcnet.internal.call;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.util.context.Context;

import io.rpcnet.RpcStatus;

/**
 * What {@link CallMono} and {@link CallFlux} have in common: an operator that runs one
 * call, and whose source or subscriber is the application's code.
 *
 * @param <I> the type of the source's items
 */
public interface CallOperator<I> extends CoreSubscriber<I>, Subscription, UserCodeErrors.Abortable, UserCodeErrors.Log {

	/**
	 * Return the context for the source.
	 * @param context the subscriber's context
	 * @return the subscriber's context by default
	 */
	default Context context(Context context) {
		return context;
	}

	/**
	 * Record and convert a failure. Must not throw.
	 * @param failure the source's error, or an exception that was thrown
	 * @return the failure for the subscriber, or null to complete instead
	 */
	@Nullable Throwable failure(Throwable failure);

	/**
	 * Record and convert an exception that was thrown. Must not throw.
	 * @param thrown the exception
	 * @return the result of {@link #failure} by default
	 */
	default @Nullable Throwable thrown(Throwable thrown) {
		return failure(thrown);
	}

	/**
	 * Record an end that has neither a result nor a failure. Does nothing by default.
	 * @param status null if the source has completed, or CANCELLED if the subscriber has
	 * cancelled
	 */
	default void recordEnd(@Nullable RpcStatus status) {
	}

}
