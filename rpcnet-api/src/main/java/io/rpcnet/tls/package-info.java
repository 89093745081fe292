/**
 * Certificates: {@link io.rpcnet.tls.RpcCertificates reloading} them, and events before
 * they expire.
 */
@NullMarked
package io.rpcnet.tls;

import org.jspecify.annotations.NullMarked;
