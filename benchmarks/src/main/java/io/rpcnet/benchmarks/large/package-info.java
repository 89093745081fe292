/**
 * Measures many concurrent large calls on nodes with small heaps.
 */
@NullMarked
package io.rpcnet.benchmarks.large;

import org.jspecify.annotations.NullMarked;
