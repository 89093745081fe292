package io.rpcnet.internal.tls;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.netty.handler.ssl.ClientAuth;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.core.NestedExceptionUtils;

import io.rpcnet.internal.log.StartupWarning;

/**
 * Finds errors in an SSL bundle, and explains how to correct them.
 *
 * @param bundle the bundle's name
 * @param property the property that names it
 * @param files reads the bundle's files
 */
record BundleDiagnosis(String bundle, String property, BundleFiles files) {

	private static final Logger logger = LoggerFactory.getLogger(TlsContexts.class);

	private static final String FILES = "Check that the files of the bundle exist, can be read by this process, "
			+ "and contain a certificate chain with its private key.";

	private static final String OPTIONS = "Correct the bundle's 'options.ciphers' and 'options.enabled-protocols', or "
			+ "remove them: the defaults are TLS 1.3 and 1.2 with secure cipher suites.";

	/**
	 * Run a step that uses the bundle.
	 * @throws FailureAnalyzedException if the step fails
	 */
	<T> T explain(Supplier<T> step) {
		try {
			return step.get();
		}
		catch (NoSuchSslBundleException ex) {
			throw new FailureAnalyzedException(
					"The SSL bundle '%s', named by the property '%s', does not exist.".formatted(this.bundle,
							this.property),
					("Define it under 'spring.ssl.bundle.pem.%s' or "
							+ "'spring.ssl.bundle.jks.%s', or specify a different bundle.")
						.formatted(this.bundle, this.bundle),
					ex);
		}
		catch (FailureAnalyzedException ex) {
			// A bundle that is created on demand explains its failures itself
			throw ex;
		}
		catch (RuntimeException ex) {
			throw unusable(ex, FILES);
		}
	}

	/**
	 * Check what the bundle holds.
	 * @param clientAuth what the side asks of its clients, or null if it only connects
	 * @throws FailureAnalyzedException if every handshake would fail, or any peer would
	 * be accepted
	 */
	void check(TlsMaterial material, @Nullable ClientAuth clientAuth) {
		for (KeyChain chain : material.chains()) {
			if (!chain.matches()) {
				throw unusable(
						"the private key does not match the certificate '%s'%s.".formatted(
								ChainCertificate.displayName(chain.certificates().get(0)), in(BundleFiles.KEY_STORE)),
						"Use the key that the certificate was requested with. For a matching "
								+ "pair, 'openssl pkey -pubout -in <key>' and 'openssl x509 -noout -pubkey "
								+ "-in <certificate>' print the same public key.");
			}
		}
		// An application with its own managers decides what they trust
		if (isOfStores(material)) {
			checkStores(material, clientAuth);
		}
	}

	/**
	 * Check a client without peer identities. Anyone can get a certificate from a public
	 * CA, so the client needs a trust store unless it verifies all host names.
	 * @param discovers whether it connects to addresses from gossip or a registry
	 */
	void failIfAnyServerIsTrusted(TlsMaterial material, String side, boolean discovers) {
		if (!isOfStores(material) || material.bundle().getStores().getTrustStore() != null
				|| System.getProperty("javax.net.ssl.trustStore") != null) {
			return;
		}
		if (discovers || !this.files.settings().getProperty(HostNameVerification.KEY, Boolean.class, true)) {
			StartupWarning.ANY_SERVER_TRUSTED
				.fail("{} trusts any server with a certificate from a public certificate authority (CA), because "
						+ "SSL bundle '{}' has no trust store, and {}. Set 'spring.ssl.bundle.pem.{}.truststore.certificate' "
						+ "or 'spring.ssl.bundle.jks.{}.truststore.location' to the CA of your servers, or list their "
						+ "names in 'rpcnet.client.ssl.peer-identities'", side, this.bundle,
						discovers ? "addresses from gossip or a registry are not verified"
								: "'%s' is false".formatted(HostNameVerification.KEY),
						this.bundle, this.bundle);
		}
	}

	private static boolean isOfStores(TlsMaterial material) {
		return SslManagerBundle.from(SslStoreBundle.NONE, null).getClass().isInstance(material.bundle().getManagers());
	}

	private void checkStores(TlsMaterial material, @Nullable ClientAuth clientAuth) {
		if (clientAuth == null && material.chains().isEmpty() && material.bundle().getStores().getKeyStore() != null) {
			logger.warn(
					"The key store of SSL bundle '{}' has no certificate with a private key{}: "
							+ "servers that require a client certificate will reject this client",
					this.bundle, in(BundleFiles.KEY_STORE));
		}
		if (clientAuth != null && material.chains().isEmpty()) {
			throw unusable("it has no certificate with a private key%s.".formatted(in(BundleFiles.KEY_STORE)),
					"Set 'spring.ssl.bundle.pem.%1$s.keystore.certificate' and '.private-key', or 'spring.ssl.bundle.jks.%1$s.keystore.location' to a store with both."
						.formatted(this.bundle));
		}
		boolean hasTrustStore = material.bundle().getStores().getTrustStore() != null;
		if (hasTrustStore && material.trust().getAcceptedIssuers().length == 0) {
			throw unusable("its trust store has no trusted certificate%s.".formatted(in(BundleFiles.TRUST_STORE)),
					"Import the CA certificate with 'keytool -importcert -alias ca -file "
							+ "<certificate> -keystore <store>'. Java does not trust certificates "
							+ "that 'openssl pkcs12' has put into a store.");
		}
		if (!hasTrustStore && clientAuth != null && clientAuth != ClientAuth.NONE) {
			throw unusable(
					"it has no trust store, so anyone with a certificate from a public "
							+ "certificate authority (CA) would be accepted.",
					("Set 'spring.ssl.bundle.pem.%1$s.truststore.certificate', or "
							+ "'spring.ssl.bundle.jks.%1$s.truststore.location', to the certificate of the CA that signs "
							+ "your nodes' certificates.")
						.formatted(this.bundle));
		}
	}

	private String in(String store) {
		String locations = this.files.locations(this.bundle, store);
		return locations.isEmpty() ? "" : " (%s)".formatted(locations);
	}

	/**
	 * Explain why the TLS library has rejected the bundle.
	 */
	FailureAnalyzedException rejected(Exception cause) {
		return unusable(cause, OPTIONS);
	}

	private FailureAnalyzedException unusable(Exception cause, String action) {
		Throwable root = NestedExceptionUtils.getMostSpecificCause(cause);
		FailureAnalyzedException failure = unusable(root.getClass().getSimpleName() + ": " + root.getMessage(), action);
		failure.initCause(cause);
		return failure;
	}

	/** Explain a problem, unless the files of the bundle show a more specific one. */
	private FailureAnalyzedException unusable(String description, String action) {
		List<BundleProblem> found = this.files.problems(this.bundle);
		List<BundleProblem> reported = found.isEmpty() ? List.of(new BundleProblem(description, action)) : found;
		return new FailureAnalyzedException(
				"The SSL bundle '%s', named by the property '%s', cannot be used: %s".formatted(this.bundle,
						this.property,
						reported.stream().map(BundleProblem::description).collect(Collectors.joining(" "))),
				reported.stream().map(BundleProblem::action).distinct().collect(Collectors.joining("\n")));
	}

}
