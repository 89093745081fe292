/**
 * Counts the in-flight calls, and rejects those that exceed a limit or arrive while the
 * node drains. Open {@link Permits} first, or {@link HiddenQueue} for the adaptive limit.
 * <p>
 * The Javadoc of {@code io.rpcnet.transport} describes the limits that apply before a
 * call is counted.
 */
@NullMarked
package io.rpcnet.internal.server.limit;

import org.jspecify.annotations.NullMarked;
