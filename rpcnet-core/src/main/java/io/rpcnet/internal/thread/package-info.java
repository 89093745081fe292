/**
 * Creates the background threads of the library. Open {@link RpcScheduler} first.
 */
@NullMarked
package io.rpcnet.internal.thread;

import org.jspecify.annotations.NullMarked;
