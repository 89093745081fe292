/**
 * {@code benchmarks/balancing}: the share of calls that each worker gets.
 */

@NullMarked
package io.rpcnet.benchmarks.balancing;

import org.jspecify.annotations.NullMarked;
