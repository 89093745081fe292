/**
 * Auto-configuration of the member snapshot.
 */
@NullMarked
package io.rpcnet.snapshot;

import org.jspecify.annotations.NullMarked;
