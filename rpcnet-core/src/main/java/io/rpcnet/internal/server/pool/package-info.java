/**
 * Runs blocking handlers on threads, and rejects the calls that would miss their
 * deadline. Open {@link HandlerSchedulers} first, then {@link HandlerPool}.
 * <p>
 * The Javadoc of {@code io.rpcnet.service} describes the rules.
 */
@NullMarked
package io.rpcnet.internal.server.pool;

import org.jspecify.annotations.NullMarked;
