/**
 * Compares calls over HTTP with a hand-written controller.
 */
@NullMarked
package io.rpcnet.benchmarks.http;

import org.jspecify.annotations.NullMarked;
