/**
 * Records calls in meters, traces and logs. Open {@link CallMetrics} first.
 * <p>
 * Passing unsampled traces on without a span saves two thirds of the CPU time of a small
 * call with a tracer.
 */
@NullMarked
package io.rpcnet.internal.observability;

import org.jspecify.annotations.NullMarked;
