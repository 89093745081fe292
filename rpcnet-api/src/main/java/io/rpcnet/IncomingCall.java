package io.rpcnet;

import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

/**
 * An incoming call that has not ended, as its handler's threads and outgoing calls reach
 * it. Not for applications.
 *
 * @since 0.1.0
 */
@Internal
public interface IncomingCall {

	/**
	 * Fail the call if an exception has broken its reactive pipeline. Reactor rethrows
	 * such an exception on the current thread, instead of signalling it to the
	 * subscriber.
	 * @param thrown any exception that was thrown while a thread worked for the call
	 */
	void failIfFatal(Throwable thrown);

	/**
	 * Record that the handler has made a call, and may be waiting for its response.
	 * @return ends the wait, to be run once; null if the handler holds no thread of a
	 * pool
	 */
	@Nullable Runnable beginWait();

	/**
	 * Give this thread the thread-locals of the call, and hide its own. Neither this
	 * method nor the scope throws.
	 * @return the scope, to be closed on the same thread
	 */
	RpcContext.Scope enterQuietly();

	/**
	 * Return the span of the call, as the parent of calls that are made on its behalf.
	 * @return a Reactor context with the span, which is empty if the call is not traced
	 */
	ContextView trace();

}
