package io.rpcnet;

/**
 * Reads and sets the caller of a thread for {@link RpcContext}. The runtime implements
 * it. Not for applications.
 *
 * @since 0.1.0
 */
@Internal
public interface ThreadCallers {

	/**
	 * Return the caller that this thread works for.
	 * @return the caller, which is unknown if the thread may work for another
	 */
	CallerSnapshot capture();

	/**
	 * Declare that this thread works for a caller, and give it that caller's user and
	 * values.
	 * @param caller the caller
	 * @return the scope, to be closed on the same thread
	 */
	RpcContext.Scope assign(CallerSnapshot caller);

}
