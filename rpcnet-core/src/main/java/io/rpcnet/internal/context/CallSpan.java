package io.rpcnet.internal.context;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.wire.TraceParent;

/**
 * The place of one call in a trace. This is a separate span, or the given one if the
 * trace is not recorded. Thread-safe. In the Reactor context of a handler, the key of the
 * span is this class.
 */
public interface CallSpan {

	/**
	 * Make the span current on this thread, so that spans and log lines of the thread
	 * belong to it.
	 * @return the scope, which must be closed on the same thread
	 */
	RpcContext.Scope makeCurrent();

	/**
	 * Add the span to a Reactor context, so that it is the parent of spans that are
	 * created upstream.
	 * @param context the context
	 * @return the context with the span
	 */
	Context putInto(Context context);

	/**
	 * Return the span to send to the called node.
	 * @return the span for the call header, or null for none
	 */
	@Nullable TraceParent header();

	/**
	 * Return the baggage to send to the called node.
	 * @return the text of the metadata entry; null by default
	 */
	default @Nullable String baggage() {
		return null;
	}

	/**
	 * Record the node that the call is sent to. Does nothing by default.
	 * @param node the label of the node
	 */
	default void sentTo(String node) {
	}

	/**
	 * Record that the call is retried. {@link #sentTo} follows once a node is chosen.
	 * Does nothing by default.
	 * @param reason why
	 */
	default void repeated(String reason) {
	}

	/**
	 * End the span. Only the first call has an effect.
	 * @param status the status of a failed call, or null if it succeeded
	 * @param failure the exception, or null if there is none to report
	 */
	void end(@Nullable RpcStatus status, @Nullable Throwable failure);

}
