/**
 * Sends and receives the RSocket frames of one connection, within its limits. Open
 * {@link FrameConnection} first.
 * <p>
 * Calls with one response bypass rsocket-java, which saves a third of the CPU time of a
 * small call. Reading their frames where they arrive saves a seventh. Both were measured
 * with {@code benchmarks/side-by-side}, with 64 calls in flight.
 * <p>
 * Payloads over 128 KB are sent in fragments of that size. Smaller payloads overtake
 * them, so a small call waits only for data that is already in transit. The sender adapts
 * the amount of data in transit to the speed of the receiver, which it measures with
 * KEEPALIVE frames between the fragments. A receiver that does not respond to these
 * frames gets a slower transfer. Likewise, the producer of a stream pauses while 32 KB or
 * more are in transit and the receiver has not caught up.
 */
@NullMarked
package io.rpcnet.internal.frame;

import org.jspecify.annotations.NullMarked;
