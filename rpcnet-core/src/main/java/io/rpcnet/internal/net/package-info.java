/**
 * Runs event loops and finds hosts, for RPC and gossip. Open {@link EventLoops} first.
 * {@link SuspendingLifecycle} closes the loops while the application is stopped.
 */
@NullMarked
package io.rpcnet.internal.net;

import org.jspecify.annotations.NullMarked;
