/**
 * Passes calls on to other nodes and regions. Open {@link Forwarder} first.
 */
@NullMarked
package io.rpcnet.internal.forward;

import org.jspecify.annotations.NullMarked;
