/**
 * Auto-configuration of cluster membership, with its health indicator and metrics.
 */
@NullMarked
package io.rpcnet.cluster;

import org.jspecify.annotations.NullMarked;
