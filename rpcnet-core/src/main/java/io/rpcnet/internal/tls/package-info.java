/**
 * Encrypts connections and checks certificates, for RPC and gossip. Open
 * {@link TlsContexts} first.
 */
@NullMarked
package io.rpcnet.internal.tls;

import org.jspecify.annotations.NullMarked;
