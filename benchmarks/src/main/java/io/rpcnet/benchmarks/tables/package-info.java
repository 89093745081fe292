/**
 * {@code benchmarks/performance-tables}: turns results into the tables of the guide and
 * the README.
 */

@NullMarked
package io.rpcnet.benchmarks.tables;

import org.jspecify.annotations.NullMarked;
