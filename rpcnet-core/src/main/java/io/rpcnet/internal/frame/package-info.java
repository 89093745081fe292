/**
 * Sends and receives the RSocket frames of one connection, within its limits. Open
 * {@link FrameConnection} first.
 * <p>
 * Calls with one response bypass rsocket-java, which saves a third of the CPU time of a
 * small call. Reading their frames where they arrive saves a seventh. Both were measured
 * with {@code benchmarks/side-by-side}, with 64 calls in flight.
 * <p>
 * The Javadoc of {@code io.rpcnet.transport} describes fragments and their pacing.
 */
@NullMarked
package io.rpcnet.internal.frame;

import org.jspecify.annotations.NullMarked;
