/**
 * Auto-configuration of the RPC listener, TLS and event loops.
 */
@NullMarked
package io.rpcnet.transport;

import org.jspecify.annotations.NullMarked;
