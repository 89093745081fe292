package io.rpcnet.internal.call;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.CoreSubscriber;
import reactor.core.Exceptions;
import reactor.core.Scannable;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Calls the application's code so that an exception fails only its own call. Reactor
 * rethrows errors that it considers fatal, such as {@code LinkageError}, instead of
 * passing them to the subscriber. On an event loop this would close the connection, and
 * fail all its calls.
 */
public final class UserCodeErrors {

	private static final Logger logger = LoggerFactory.getLogger(UserCodeErrors.class);

	private UserCodeErrors() {
	}

	static void subscribe(CoreSubscriber<?> subscriber, CallOperator<?> call) {
		try {
			subscriber.onSubscribe(call);
		}
		catch (Throwable ex) {
			// A subscriber that throws counts as cancelled: Reactive Streams, rule 2.13
			call.cancel();
			call.logThrown(ex);
		}
	}

	/**
	 * Signal the end of a call to a subscriber.
	 * @param failure the error to signal, or null to complete
	 */
	public static void terminate(CoreSubscriber<?> subscriber, @Nullable Throwable failure, CallOperator<?> call) {
		try {
			if (failure != null) {
				subscriber.onError(failure);
			}
			else {
				subscriber.onComplete();
			}
		}
		catch (Throwable ex) {
			unwind(ex, () -> tellBehind(subscriber, ex, call));
		}
	}

	public static void cancel(@Nullable Subscription upstream, Log call) {
		try {
			if (upstream != null) {
				upstream.cancel();
			}
		}
		catch (Throwable ex) {
			call.logThrown(ex);
		}
	}

	private static void tellBehind(CoreSubscriber<?> thrower, Throwable thrown, CallOperator<?> call) {
		tell((thrower instanceof Scannable operator) ? operator.scanUnsafe(Scannable.Attr.ACTUAL) : null, thrown, call);
	}

	/**
	 * Pass an exception to the subscriber that still waits. An operator may have
	 * terminated before it throws, as that of {@code Mono.flatMap} has, and would drop
	 * the exception. So it is passed to the subscriber behind the last terminated
	 * operator.
	 * @param subscriber the first subscriber that may wait, or null for none
	 * @param thrown the exception
	 * @param call the call
	 */
	@SuppressWarnings("try")
	static void tell(@Nullable Object subscriber, Throwable thrown, CallOperator<?> call) {
		if (!(behindLastOver(subscriber) instanceof CoreSubscriber<?> waiting)) {
			call.logThrown(thrown);
			return;
		}
		Throwable failure = call.thrown(thrown);
		try (RpcContext.Scope scope = (waiting != subscriber) ? ReactorPropagation.restore(waiting.currentContext())
				: null) {
			terminate(waiting, failure, call);
		}
	}

	private static @Nullable Object behindLastOver(@Nullable Object subscriber) {
		Object waiting = subscriber;
		Object next = subscriber;
		while (next instanceof Scannable operator) {
			next = operator.scanUnsafe(Scannable.Attr.ACTUAL);
			if (operator.scanOrDefault(Scannable.Attr.TERMINATED, false)
					|| (operator == waiting && onlyPropagates(operator))) {
				waiting = next;
			}
		}
		return waiting;
	}

	// In a Mono, contextWrite terminates with its item, but does not report that
	private static boolean onlyPropagates(Scannable operator) {
		return ReactorPropagation.isAutomatic()
				&& (operator.stepName().startsWith("contextWrite") || operator.stepName().equals("hide"));
	}

	/**
	 * Handle an exception: on another thread after a stack overflow, because there may be
	 * no stack left on this one.
	 * @param thrown the exception
	 * @param step handles it
	 */
	public static void unwind(Throwable thrown, Runnable step) {
		if (thrown instanceof StackOverflowError) {
			RpcScheduler.CALLS.get().schedule(step);
		}
		else {
			step.run();
		}
	}

	/**
	 * Convert an exception of the application to one that may be thrown in an operator.
	 * Throws an {@link Error} directly, because Reactor would log it first.
	 * @param thrown the exception
	 * @return the exception to throw
	 */
	public static RuntimeException propagate(Throwable thrown) {
		if (thrown instanceof Error error) {
			throw error;
		}
		return Exceptions.propagate(thrown);
	}

	/**
	 * Log an exception that no subscriber can receive. Never throws.
	 * @param call the call; its text names the route and the request id
	 * @param thrown the exception
	 */
	public static void log(Object call, Throwable thrown) {
		try {
			logger.error("{}: application code threw an exception", Printable.text(call), logged(thrown));
		}
		catch (Throwable ex) {
			// A failure to log must not close the connection
		}
	}

	/**
	 * Replace an exception whose {@code toString()} throws.
	 * @param thrown an exception, whose class may be the application's
	 * @return the same exception, or a replacement
	 */
	public static Throwable described(Throwable thrown) {
		try {
			Throwable next = thrown;
			for (int i = 0; i < Causes.MAX_DEPTH && next != null && next.toString() != null; i++) {
				next = next.getCause();
			}
			return thrown;
		}
		catch (Throwable ex) {
			Throwable standIn = new IllegalStateException(
					thrown.getClass().getName() + " or one of its causes threw an exception from toString()");
			standIn.setStackTrace(thrown.getStackTrace());
			return standIn;
		}
	}

	/**
	 * Make an exception safe to log. Its class may be the application's, and its message
	 * may come from a peer.
	 * @param thrown the exception
	 * @return the same exception, or a replacement if its {@code toString()} throws or is
	 * not printable
	 */
	public static Throwable logged(Throwable thrown) {
		return Printable.thrown(described(thrown));
	}

	/**
	 * Logs the exceptions of one call.
	 */
	public interface Log {

		/** Log an exception that no subscriber can receive. Never throws. */
		void logThrown(Throwable thrown);

	}

	/**
	 * A call that any thread can end.
	 */
	public interface Abortable {

		/**
		 * End the call because of an exception, unless it has ended.
		 * @param thrown the exception that was thrown
		 */
		void abort(Throwable thrown);

	}

}
