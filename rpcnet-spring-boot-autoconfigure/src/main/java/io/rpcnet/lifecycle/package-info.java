/**
 * Auto-configuration of draining and graceful shutdown.
 */
@NullMarked
package io.rpcnet.lifecycle;

import org.jspecify.annotations.NullMarked;
