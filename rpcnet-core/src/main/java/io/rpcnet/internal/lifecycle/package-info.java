/**
 * Decides when the parts of a node are created, suspended and closed. Start with
 * {@link SuspendingLifecycle}.
 */
@NullMarked
package io.rpcnet.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
