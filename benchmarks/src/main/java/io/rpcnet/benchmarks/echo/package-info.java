/**
 * An echo service and its client for each library that is compared: an {@code EchoServer}
 * and an {@code EchoClient}.
 */

@NullMarked
package io.rpcnet.benchmarks.echo;

import org.jspecify.annotations.NullMarked;
