package io.rpcnet.tls;

import java.time.Instant;

/**
 * Event for a certificate of this node that expires soon or has expired. Peers refuse an
 * expired certificate.
 * <p>
 * Published in the application context once a day until the certificate is replaced. The
 * first event comes {@code rpcnet.certificates.warn-before} the expiry, or in the last
 * quarter of the certificate's lifetime if that is later.
 *
 * @param bundle the name of the SSL bundle that has the certificate
 * @param chain the alias of its chain in the bundle's key store
 * @param subject the distinguished name of the certificate's owner
 * @param notAfter when the certificate expires
 * @since 0.1.0
 */
public record CertificateExpiry(String bundle, String chain, String subject, Instant notAfter) {

}
