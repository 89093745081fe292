/**
 * Serves the requests of operators, and passes them on to other nodes. Start with
 * {@link NodeService}.
 * <p>
 * The Javadoc of {@code io.rpcnet.observability} describes the views and actions.
 */
@NullMarked
package io.rpcnet.internal.operations;

import org.jspecify.annotations.NullMarked;
