/**
 * {@code benchmarks/chaos}: calls while nodes are killed and frozen.
 */

@NullMarked
package io.rpcnet.benchmarks.chaos;

import org.jspecify.annotations.NullMarked;
