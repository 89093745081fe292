/**
 * {@code benchmarks/idle-connections}: the memory of idle connections.
 */

@NullMarked
package io.rpcnet.benchmarks.idle;

import org.jspecify.annotations.NullMarked;
