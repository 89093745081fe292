/**
 * {@code benchmarks/overload}: a server that gets more calls than it can handle.
 */

@NullMarked
package io.rpcnet.benchmarks.overload;

import org.jspecify.annotations.NullMarked;
