/**
 * The connection to one node, with its load, its methods and its in-flight attempts.
 */
@NullMarked
package io.rpcnet.internal.balancer.node;

import org.jspecify.annotations.NullMarked;
