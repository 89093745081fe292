/**
 * {@code benchmarks/fairness}: small calls beside large calls on one connection.
 */

@NullMarked
package io.rpcnet.benchmarks.fairness;

import org.jspecify.annotations.NullMarked;
