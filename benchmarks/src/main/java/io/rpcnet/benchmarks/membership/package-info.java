/**
 * {@code benchmarks/membership}: failure detection on a busy machine.
 */

@NullMarked
package io.rpcnet.benchmarks.membership;

import org.jspecify.annotations.NullMarked;
