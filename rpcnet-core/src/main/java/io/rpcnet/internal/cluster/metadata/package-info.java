/**
 * Creates, changes and encodes the description that a node publishes to other nodes. Open
 * {@link OwnDescription} first.
 */
@NullMarked
package io.rpcnet.internal.cluster.metadata;

import org.jspecify.annotations.NullMarked;
