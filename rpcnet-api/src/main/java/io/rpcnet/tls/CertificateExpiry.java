package io.rpcnet.tls;

import java.time.Instant;

/**
 * Event for a certificate of this node that expires soon or has expired. Peers reject an
 * expired certificate.
 * <p>
 * Published in the application context once a day until the certificate is replaced. The
 * first event is published when the remaining validity falls to {@code
 * rpcnet.certificates.warn-before} or to a quarter of the certificate's lifetime,
 * whichever happens later.
 * <p>
 * Not published for development certificates.
 *
 * @param bundle the name of the SSL bundle that contains the certificate
 * @param chain the alias of its chain in the bundle's key store
 * @param subject the distinguished name of the certificate's subject; empty if the
 * certificate has only subject alternative names
 * @param notAfter when the certificate expires
 * @since 0.1.0
 */
public record CertificateExpiry(String bundle, String chain, String subject, Instant notAfter) {

}
