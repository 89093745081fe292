/**
 * {@code benchmarks/jmh}: single steps of a call.
 */

@NullMarked
package io.rpcnet.benchmarks.jmh;

import org.jspecify.annotations.NullMarked;
