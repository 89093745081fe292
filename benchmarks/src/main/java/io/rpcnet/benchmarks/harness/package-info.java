/**
 * What all benchmarks share: child JVMs, local clusters, certificates, load generators
 * and statistics.
 */

@NullMarked
package io.rpcnet.benchmarks.harness;

import org.jspecify.annotations.NullMarked;
