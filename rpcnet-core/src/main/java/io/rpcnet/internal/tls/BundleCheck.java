package io.rpcnet.internal.tls;

import io.netty.handler.ssl.ClientAuth;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslStoreBundle;

import io.rpcnet.internal.log.StartupWarning;

/**
 * Finds errors in an SSL bundle at startup: those that would make every handshake fail,
 * or accept any peer.
 *
 * @param bundle the bundle's name
 * @param material the bundle's certificates and keys
 * @param files the bundle's files, for messages
 */
record BundleCheck(String bundle, TlsMaterial material, BundleFiles files) {

	private static final Logger logger = LoggerFactory.getLogger(TlsContexts.class);

	/**
	 * Return the first problem, or null.
	 * @param clientAuth what the side asks of its clients, or null if it only connects
	 */
	@Nullable BundleProblem find(@Nullable ClientAuth clientAuth) {
		for (KeyChain chain : this.material.chains()) {
			if (!chain.matches()) {
				return new BundleProblem(
						"the private key does not match the certificate '%s'%s.".formatted(
								ChainCertificate.displayName(chain.certificates().get(0)), in(BundleFiles.KEY_STORE)),
						"Use the key that the certificate was requested with. For a matching "
								+ "pair, 'openssl pkey -pubout -in <key>' and 'openssl x509 -noout -pubkey "
								+ "-in <certificate>' print the same public key.");
			}
		}
		// An application with its own managers decides what they trust
		return isOfStores() ? findInStores(clientAuth) : null;
	}

	void warnIfAnyServerIsTrusted(String side) {
		String verify = "rpcnet.client.ssl.verify-host-names";
		if (isOfStores() && this.material.bundle().getStores().getTrustStore() == null
				&& System.getProperty("javax.net.ssl.trustStore") == null
				&& !this.files.settings().getProperty(verify, Boolean.class, false)) {
			StartupWarning.ANY_SERVER_TRUSTED.report(logger,
					"{} trusts any server with a certificate from a public certificate authority (CA), because "
							+ "SSL bundle '{}' has no trust store. Add one, or set '{}' to true",
					side, this.bundle, verify);
		}
	}

	private boolean isOfStores() {
		return SslManagerBundle.from(SslStoreBundle.NONE, null)
			.getClass()
			.isInstance(this.material.bundle().getManagers());
	}

	private @Nullable BundleProblem findInStores(@Nullable ClientAuth clientAuth) {
		if (clientAuth == null && this.material.chains().isEmpty()
				&& this.material.bundle().getStores().getKeyStore() != null) {
			logger.warn(
					"The key store of SSL bundle '{}' has no certificate with a private key{}: "
							+ "servers that require a client certificate will reject this client",
					this.bundle, in(BundleFiles.KEY_STORE));
		}
		if (clientAuth != null && this.material.chains().isEmpty()) {
			return new BundleProblem("it has no certificate with a private key%s.".formatted(in(BundleFiles.KEY_STORE)),
					"Set 'spring.ssl.bundle.pem.%1$s.keystore.certificate' and '.private-key', or 'spring.ssl.bundle.jks.%1$s.keystore.location' to a store with both."
						.formatted(this.bundle));
		}
		if (this.material.bundle().getStores().getTrustStore() != null) {
			return (this.material.trust().getAcceptedIssuers().length == 0) ? new BundleProblem(
					"its trust store has no trusted certificate%s.".formatted(in(BundleFiles.TRUST_STORE)),
					"Import the CA certificate with 'keytool -importcert -alias ca -file "
							+ "<certificate> -keystore <store>'. Java does not trust certificates "
							+ "that 'openssl pkcs12' has put into a store.")
					: null;
		}
		return (clientAuth != null && clientAuth != ClientAuth.NONE) ? new BundleProblem(
				"it has no trust store, so anyone with a certificate from a public "
						+ "certificate authority (CA) would be accepted.",
				("Set 'spring.ssl.bundle.pem.%1$s.truststore.certificate', or "
						+ "'spring.ssl.bundle.jks.%1$s.truststore.location', to the certificate of the CA that signs "
						+ "your nodes' certificates.")
					.formatted(this.bundle))
				: null;
	}

	private String in(String store) {
		String locations = this.files.locations(this.bundle, store);
		return locations.isEmpty() ? "" : " (%s)".formatted(locations);
	}

}
