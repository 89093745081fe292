package io.rpcnet.internal.call;

import java.util.function.Consumer;

import org.slf4j.Logger;
import reactor.util.context.Context;

/**
 * Logs errors at DEBUG that come after their stream has ended. Reactor would log them at
 * ERROR, although there is nothing to repair.
 */
public final class DroppedErrors {

	/**
	 * The context key of Reactor's hook for dropped errors.
	 */
	public static final String KEY = "reactor.onErrorDropped.local";

	private DroppedErrors() {
	}

	/**
	 * Add a hook to a context that logs dropped errors at DEBUG.
	 * @param context the Reactor context
	 * @param logger the logger
	 * @param message the message for each error
	 * @return the context with the hook
	 */
	public static Context quiet(Context context, Logger logger, String message) {
		return context.put(KEY, quiet(logger, message));
	}

	/**
	 * Create a hook that logs dropped errors at DEBUG.
	 * @param logger the logger
	 * @param message the message for each error
	 * @return the hook, the value of {@link #KEY}
	 */
	public static Consumer<Throwable> quiet(Logger logger, String message) {
		return (failure) -> logger.debug(message, UserCodeErrors.logged(failure));
	}

}
