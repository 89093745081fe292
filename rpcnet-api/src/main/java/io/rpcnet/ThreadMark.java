package io.rpcnet;

import org.jspecify.annotations.Nullable;

/**
 * What the innermost scope of a thread has recorded about its caller. Not for
 * applications.
 *
 * @param caller the caller whose thread-locals the scope has set, or null
 * @param lost what a call lacks if it finds no caller on the thread, or null
 * @param handOff the stack depth up to which callbacks are known to belong to the caller
 * @since 0.1.0
 */
@Internal
public record ThreadMark(@Nullable CallerSnapshot caller, @Nullable CallerDoubt lost, int handOff) {

	/** The mark of a thread outside of any scope. */
	public static final ThreadMark NONE = new ThreadMark(null, null, 0);

	/**
	 * Return the mark of this thread.
	 * @return the mark
	 */
	public static ThreadMark current() {
		CallThread thread = CallThread.find();
		return (thread != null) ? thread.mark() : NONE;
	}

	/**
	 * Give this thread the mark.
	 * @return the scope, to be closed on the same thread; it restores the previous mark
	 */
	public RpcContext.Scope set() {
		ThreadMark before = CallThread.current().setMark(this);
		return () -> CallThread.current().setMark(before);
	}

}
