/**
 * Counts the in-flight calls, and rejects those that exceed a limit or arrive while the
 * node drains. Open {@link LimitedRSocket} first.
 * <p>
 * Before a call is counted, {@code io.rpcnet.internal.frame} applies these limits:
 * <ul>
 * <li>A peer that ignores the rejection of a payload is disconnected after another 64 MB
 * of it, or the maximum payload size if that is more. For a one-way call, the limit is 2
 * GB.</li>
 * <li>A frame that is incomplete, too long or of an unknown type closes the connection,
 * as does invalid TLS data. A warning is logged at most every ten seconds. Up to 1,000
 * unexpected frames per minute, such as a second SETUP, are ignored, as RSocket
 * requires.</li>
 * <li>If a client does not read its responses, its streams pause. When the unsent data
 * exceeds the maximum payload size plus the maximum frame size, the server stops reading
 * from the connection.</li>
 * </ul>
 * <p>
 * All payloads over 128 KB that a node receives or forwards share one budget. A request
 * counts until the node responds, and a response until it is sent. The application keeps
 * 40 MB of the heap, or half of a heap under 80 MB. The thresholds are fractions of the
 * remainder, and are low because a payload exists twice while it is passed on:
 * <ul>
 * <li>Above 3/16, senders of large payloads are paused for up to 4 seconds at a time.
 * Smaller calls on the same connections continue.</li>
 * <li>Above 1/4, only one partly received payload may continue. Any other is rejected
 * when its next fragment arrives.</li>
 * <li>Above 5/16, all partly received payloads are rejected.</li>
 * </ul>
 * <p>
 * When memory is low, payloads that have made no progress for one minute are also
 * rejected. A rejected request has not been executed, so typed clients retry it on
 * another node or, if there is none, on the same node until the deadline.
 */
@NullMarked
package io.rpcnet.internal.server.limit;

import org.jspecify.annotations.NullMarked;
