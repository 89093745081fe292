/**
 * {@code benchmarks/performance-tables}: turns results into the tables of
 * {@code benchmarks/RESULTS.md}, the guide and the README.
 */

@NullMarked
package io.rpcnet.benchmarks.tables;

import org.jspecify.annotations.NullMarked;
