/**
 * Finds the nodes that clients can call: members, directors and fixed addresses.
 */
@NullMarked
package io.rpcnet.internal.balancer.discovery;

import org.jspecify.annotations.NullMarked;
