/**
 * Runs blocking handlers on threads, and rejects the calls that would miss their
 * deadline. Open {@link HandlerSchedulers} first, then {@link HandlerPool}.
 * <p>
 * The pool estimates the wait of a call from the measured times of each method, once
 * three rounds of its threads have run the method, and calls have been waiting for half
 * of the timeout. If a method has suddenly become ten times slower, calls wait for the
 * whole timeout, because a dependency may recover. The estimate is optimistic, so a burst
 * that fits into its deadlines succeeds, unless its calls become much faster after that
 * time.
 * <p>
 * After a rejection, the contract counts as overloaded until rejections have stopped for
 * up to a second. Meanwhile, a call may wait for only a quarter of its timeout, and fewer
 * calls are admitted if their handlers compete for the CPU.
 * <p>
 * Of the 8 reserve threads, the first contract gets up to 4, and at least four contracts
 * get one: see {@link HandlerQueue}. A warning is logged if calls are queued while all
 * threads have been waiting for responses for half a second.
 */
@NullMarked
package io.rpcnet.internal.server.pool;

import org.jspecify.annotations.NullMarked;
