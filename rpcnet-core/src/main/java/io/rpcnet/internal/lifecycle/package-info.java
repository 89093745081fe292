/**
 * Decides when the resources of outgoing calls are suspended and closed. Start with
 * {@link SuspendingLifecycle}.
 */
@NullMarked
package io.rpcnet.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
