package io.rpcnet.internal.call;

import java.net.SocketAddress;

import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.wire.TraceParent;

/**
 * Creates the spans of calls. Thread-safe, and called for each call, on event loops too.
 */
public interface CallTracer {

	/**
	 * Return whether spans are needed because something uses them. Called once, when
	 * services and clients are created.
	 * @return whether to trace calls
	 */
	boolean isActive();

	/**
	 * Start the span of an incoming call.
	 * @param method the called method
	 * @param requestId the id that both sides write to their logs
	 * @param peer the address that the call came from
	 * @param caller the span of the caller, or null if it is not known
	 * @param baggage the text of the baggage entry, or null if there is none
	 * @return the span, or null for none
	 */
	@Nullable CallSpan server(ContractMethod method, String requestId, SocketAddress peer, @Nullable TraceParent caller,
			@Nullable String baggage);

	/**
	 * Start the span of a call that is about to be sent. Its parent is the current span
	 * of the Reactor context, or else of this thread.
	 * @param method the called method
	 * @param requestId the id that both sides write to their logs
	 * @param reactor the context of the subscriber that waits for the response
	 * @return the span, or null for none
	 */
	@Nullable CallSpan client(ContractMethod method, String requestId, ContextView reactor);

	/**
	 * Return where a call that names its caller finds its parent span.
	 * @param caller has the span of that caller, if it is traced
	 * @param reactor the context of the subscriber
	 * @return the subscriber's context, unless its span or that of the thread may belong
	 * to another caller
	 */
	ContextView parentOf(ContextView caller, ContextView reactor);

	/**
	 * Return the trace of this thread, if context propagation would miss it because it
	 * has no observation.
	 * @return the trace, or null
	 */
	@Nullable CallSpan unobserved();

}
