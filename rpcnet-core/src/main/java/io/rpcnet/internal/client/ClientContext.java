package io.rpcnet.internal.client;

import java.util.function.Consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.util.context.Context;

import io.rpcnet.internal.call.DroppedErrors;
import io.rpcnet.internal.context.DerivedContext;

/**
 * The Reactor context of a call. It only logs errors that arrive after the end of the
 * call: when a deadline passes, both sides notice at the same time, and the server's
 * error comes too late. Costs one object, or none if the caller's context is empty.
 */
final class ClientContext extends DerivedContext {

	private static final Logger logger = LoggerFactory.getLogger(ClientCall.class);

	private static final Consumer<Throwable> QUIET = DroppedErrors.quiet(logger, "A call failed after it had ended");

	private static final Context EMPTY_CALLER = Context.of(DroppedErrors.KEY, QUIET);

	private final Context caller;

	private ClientContext(Context caller) {
		this.caller = caller;
	}

	/** Return the caller's context with a hook for dropped errors. */
	static Context of(Context caller) {
		return caller.isEmpty() ? EMPTY_CALLER : new ClientContext(caller);
	}

	@Override
	protected Context whole() {
		return this.caller.put(DroppedErrors.KEY, QUIET);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> T get(Object key) {
		return DroppedErrors.KEY.equals(key) ? (T) QUIET : this.caller.get(key);
	}

	@Override
	public boolean hasKey(Object key) {
		return DroppedErrors.KEY.equals(key) || this.caller.hasKey(key);
	}

}
