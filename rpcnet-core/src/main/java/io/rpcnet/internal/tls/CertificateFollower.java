package io.rpcnet.internal.tls;

/**
 * Follows the certificates of the bundles that are in use.
 */
@FunctionalInterface
public interface CertificateFollower {

	/**
	 * Start to follow the certificates, unless this was done before. Called for each
	 * bundle that is used for the first time.
	 * @param contexts the source of the certificates
	 */
	void follow(TlsContexts contexts);

}
