/**
 * Counts the in-flight calls, and rejects those that exceed a limit or arrive while the
 * node drains. Open {@link LimitedRSocket} first.
 */
@NullMarked
package io.rpcnet.internal.server.limit;

import org.jspecify.annotations.NullMarked;
