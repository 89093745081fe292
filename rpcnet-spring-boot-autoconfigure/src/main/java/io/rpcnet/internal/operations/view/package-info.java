/**
 * Describes a node and its cluster to operators. Start with {@link NodeReport}.
 * <p>
 * The Javadoc of {@code io.rpcnet.observability} describes the views.
 */
@NullMarked
package io.rpcnet.internal.operations.view;

import org.jspecify.annotations.NullMarked;
