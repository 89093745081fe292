package io.rpcnet.internal.contract;

/**
 * How a method returns its result. This decides on which thread it is called, unless the
 * service declares that it never blocks.
 */
public enum ResultStyle {

	/**
	 * A publisher of Reactor, or a type that can be converted to one, such as
	 * {@code Flow.Publisher}. Called on the event loop.
	 */
	REACTIVE,

	/**
	 * A suspend function of Kotlin, which passes its result to a continuation or returns
	 * a {@code Flow}. Called on the event loop.
	 */
	SUSPENDING,

	/**
	 * A {@code CompletableFuture} or {@code CompletionStage}. Called on a thread that may
	 * block.
	 */
	FUTURE,

	/** The value itself, or void. Called on a thread that may block. */
	PLAIN;

	/**
	 * Return whether the signature itself guarantees that the method does not block.
	 * @return false for plain values and futures
	 */
	public boolean isReactive() {
		return this == REACTIVE || this == SUSPENDING;
	}

	/** Return whether Spring's {@code @Retryable} sees the failure of such a result. */
	public boolean isRetriedBySpring() {
		return this == REACTIVE || this == PLAIN;
	}

}
