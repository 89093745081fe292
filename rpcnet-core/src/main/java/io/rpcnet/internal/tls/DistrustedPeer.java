package io.rpcnet.internal.tls;

/**
 * Event in the pipeline of an open connection whose peer is no longer trusted. Its
 * handler must close the connection.
 *
 * @param reason the reason, which may contain text of the peer's certificate
 * @param revoked whether the certificate was revoked, so that the connection must close
 * at once, without waiting for calls in progress
 */
public record DistrustedPeer(String reason, boolean revoked) {

}
