/**
 * Runs event loops and finds hosts, for RPC and gossip. Open {@link EventLoops} first.
 */
@NullMarked
package io.rpcnet.internal.net;

import org.jspecify.annotations.NullMarked;
