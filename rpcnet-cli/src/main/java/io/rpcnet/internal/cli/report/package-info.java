/**
 * Evaluates the views of nodes and the calls of a benchmark: checks, call statistics and
 * latencies.
 */
@NullMarked
package io.rpcnet.internal.cli.report;

import org.jspecify.annotations.NullMarked;
