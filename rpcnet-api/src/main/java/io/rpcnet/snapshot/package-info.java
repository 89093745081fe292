/**
 * The member list in a file, so that a cluster can find itself again after a restart.
 */
@NullMarked
package io.rpcnet.snapshot;

import org.jspecify.annotations.NullMarked;
