/**
 * Creates the background threads of the library, and runs work on them. Open
 * {@link RpcScheduler} first.
 */
@NullMarked
package io.rpcnet.internal.thread;

import org.jspecify.annotations.NullMarked;
