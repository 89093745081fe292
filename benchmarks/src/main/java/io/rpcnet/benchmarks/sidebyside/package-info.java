/**
 * {@code benchmarks/side-by-side}: the cost of a call, compared with other libraries.
 * Start with {@code SideBySide}. {@code Contender} lists the libraries.
 */

@NullMarked
package io.rpcnet.benchmarks.sidebyside;

import org.jspecify.annotations.NullMarked;
