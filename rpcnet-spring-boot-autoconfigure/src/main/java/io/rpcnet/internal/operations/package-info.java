/**
 * Shows a node to operators, and drains it. Open {@link RpcEndpoint} first, then
 * {@link CoordinatedDrain}.
 * <p>
 * The Javadoc of {@code io.rpcnet.observability} describes the views and actions.
 */
@NullMarked
package io.rpcnet.internal.operations;

import org.jspecify.annotations.NullMarked;
