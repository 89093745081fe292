/**
 * {@code benchmarks/rolling-restart}: calls while all nodes restart.
 */

@NullMarked
package io.rpcnet.benchmarks.restart;

import org.jspecify.annotations.NullMarked;
