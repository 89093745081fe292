package io.rpcnet;

import org.jspecify.annotations.Nullable;

/**
 * The reason why a caller is unknown, and what a call would send or lack because of it.
 * Not for applications.
 *
 * @param reason the reason
 * @param token whether a token is affected
 * @param values whether the values of {@link RpcCallLocal} beans are affected
 * @since 0.1.0
 */
@Internal
public record CallerDoubt(Reason reason, boolean token, boolean values) {

	/**
	 * Create a doubt, if anything is affected.
	 * @param reason the reason
	 * @param token whether a token is affected
	 * @param values whether values are affected
	 * @return the doubt, or null
	 */
	public static @Nullable CallerDoubt of(Reason reason, boolean token, boolean values) {
		return (token || values) ? new CallerDoubt(reason, token, values) : null;
	}

	/**
	 * Return this doubt, extended to what another one affects.
	 * @param other the other doubt, or null
	 * @return the doubt about both
	 */
	public CallerDoubt plus(@Nullable CallerDoubt other) {
		return (other != null) ? new CallerDoubt(this.reason, this.token || other.token, this.values || other.values)
				: this;
	}

	/**
	 * Return the exception for an operation that needs the caller.
	 * @param failure the start of the message, which says what has failed
	 * @return the exception, whose message has the reason and the fix
	 */
	public IllegalStateException toException(String failure) {
		return new IllegalStateException(failure + ", because " + this.reason.text);
	}

	/** The reasons, each with its fix. */
	public enum Reason {

		/** The thread runs a callback that another caller may have triggered. */
		SHARED("it takes its caller from a thread that runs the callback of a future, a sink, a shared publisher or a parallel stream. "
				+ "That thread may work for another user. Call RpcContext.capture() before the callback. "
				+ Reason.PASS),

		/** The code had a caller, but now runs on a thread without one. */
		LOST("its code has lost its caller: an earlier step had a token or an RpcCallLocal value, but this thread has "
				+ "none. Call RpcContext.capture() at the start of the controller, handler or job. " + Reason.PASS),

		/** A controller on WebFlux uses its thread, which does not have the request. */
		REQUEST("the thread of a WebFlux controller does not have the user and the RpcCallLocal values of its request. "
				+ "Set 'spring.reactor.context-propagation=auto', or call a method that returns a Mono or Flux, "
				+ "and let WebFlux subscribe to it, not a cache or toFuture()."),

		/** Resilience4j repeats an attempt on its scheduler. */
		RETRY("Resilience4j repeats it on a thread that has no caller, or that of another user who waits for the same "
				+ "future. Call RpcContext.capture() before the retry, and give a method with @Retry the result as a parameter. "
				+ Reason.PASS),

		/** The thread may have inherited its user from the thread that has created it. */
		INHERITED("with MODE_INHERITABLETHREADLOCAL, a pooled thread keeps the user who has caused its creation. "
				+ "Set 'spring.task.execution.propagate-context=true', wrap the task in a DelegatingSecurityContextRunnable, "
				+ "or call RpcContext.capture() before the task. " + Reason.PASS),

		/** Two sources name different callers. */
		CONFLICT("its Reactor or coroutine context has one caller, but other code has set another user or other "
				+ "RpcCallLocal values, for example with asContextElement. Call RpcContext.capture() where the thread has "
				+ "the intended caller. " + Reason.PASS);

		private static final String PASS = "Pass the result as an argument, or make the call within "
				+ "try (var scope = context.makeCurrent()). If the method returns a Mono or Flux, add "
				+ "contextWrite(context::putInto) to the end of its chain instead.";

		private final String text;

		Reason(String text) {
			this.text = text;
		}

	}

}
