package io.rpcnet.internal.cli.connection;

import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The certificate and key with which the CLI authenticates.
 */
public final class ClientCertificate {

	private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

	private static final String ANY_USAGE = "2.5.29.37.0";

	private final List<X509Certificate> chain;

	private final PrivateKey key;

	private final KeyFile certificateFile;

	private final KeyFile keyFile;

	ClientCertificate(List<X509Certificate> chain, PrivateKey key, KeyFile certificateFile, KeyFile keyFile) {
		this.chain = chain;
		this.key = key;
		this.certificateFile = certificateFile;
		this.keyFile = keyFile;
	}

	/**
	 * Read a certificate and its key.
	 * @param certificate a PEM file or a key store
	 * @param key the PEM file of the key, or null if the key is in the same file
	 * @param alias the alias of the key in a key store, or null if it has only one
	 */
	public static ClientCertificate read(KeyFile certificate, @Nullable KeyFile key, @Nullable String alias) {
		Pem pem = new Pem(certificate);
		if (pem.isEmpty()) {
			return new KeyStoreFile(certificate, "--key-password").key(alias);
		}
		List<X509Certificate> chain = pem.certificates();
		PrivateKey read = ((key != null) ? new Pem(key) : pem).key(chain.get(0).getPublicKey());
		return new ClientCertificate(chain, read, certificate, (key != null) ? key : certificate);
	}

	List<X509Certificate> chain() {
		return this.chain;
	}

	String keyType() {
		return this.chain.get(0).getPublicKey().getAlgorithm();
	}

	PrivateKey key() {
		return this.key;
	}

	/**
	 * Return why a node would reject this certificate, or null if it has no defect. Slow,
	 * so it is called only after a failure.
	 * @param issuers the CAs that the node accepts, or none if it does not name them
	 */
	@Nullable CallFailedException diagnose(List<Principal> issuers) {
		if (!keyMatches()) {
			return rejected("The key in %s does not belong to the certificate in %s.".formatted(this.keyFile,
					this.certificateFile), "Use the certificate and key of the same node.");
		}
		for (X509Certificate certificate : this.chain) {
			Instant notBefore = certificate.getNotBefore().toInstant();
			Instant notAfter = certificate.getNotAfter().toInstant();
			if (Instant.now().isAfter(notAfter)) {
				return rejected("%s has expired: it was valid until %s.".formatted(name(certificate), notAfter),
						"Renew the certificate.");
			}
			if (Instant.now().isBefore(notBefore)) {
				return rejected("%s is not valid until %s.".formatted(name(certificate), notBefore),
						"See the runbook 'Clocks differ'.");
			}
		}
		X509Certificate own = this.chain.get(0);
		if (!permitsClients(own)) {
			return rejected("%s lacks the extended key usage 'clientAuth'.".formatted(name(own)),
					"Use a certificate that was issued for TLS clients.");
		}
		if (!issuers.isEmpty()
				&& this.chain.stream().map(X509Certificate::getIssuerX500Principal).noneMatch(issuers::contains)) {
			return rejected(
					"%s was issued by '%s', which the node does not trust.".formatted(name(own),
							own.getIssuerX500Principal()),
					"Use a certificate from the cluster's CA, followed by any intermediate certificates.");
		}
		return null;
	}

	private boolean keyMatches() {
		try {
			Signature signature = Signature.getInstance(switch (this.key.getAlgorithm()) {
				case "RSA" -> "SHA256withRSA";
				case "EC" -> "SHA256withECDSA";
				default -> this.key.getAlgorithm();
			});
			byte[] message = { 1 };
			signature.initSign(this.key);
			signature.update(message);
			byte[] signed = signature.sign();
			signature.initVerify(this.chain.get(0).getPublicKey());
			signature.update(message);
			return signature.verify(signed);
		}
		catch (GeneralSecurityException ex) {
			// An algorithm that needs parameters, such as RSASSA-PSS, proves nothing
			return !Set.of("RSA", "EC", "EdDSA").contains(this.key.getAlgorithm());
		}
	}

	private static boolean permitsClients(X509Certificate certificate) {
		try {
			List<String> usages = certificate.getExtendedKeyUsage();
			return usages == null || usages.contains(CLIENT_AUTH) || usages.contains(ANY_USAGE);
		}
		catch (CertificateParsingException ex) {
			return false;
		}
	}

	private String name(X509Certificate certificate) {
		String subject = certificate.getSubjectX500Principal().toString();
		return "The certificate %sin %s".formatted(subject.isEmpty() ? "" : "'" + subject + "' ", this.certificateFile);
	}

	private static CallFailedException rejected(String message, String advice) {
		return new CallFailedException("UNAUTHENTICATED", message, advice);
	}

}
