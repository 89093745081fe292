/**
 * {@code benchmarks/start-up}: the startup time of small applications.
 */

@NullMarked
package io.rpcnet.benchmarks.startup;

import org.jspecify.annotations.NullMarked;
