/**
 * Chooses among connected nodes, by readiness, zone, weight, load and affinity.
 */
@NullMarked
package io.rpcnet.internal.balancer.strategy;

import org.jspecify.annotations.NullMarked;
