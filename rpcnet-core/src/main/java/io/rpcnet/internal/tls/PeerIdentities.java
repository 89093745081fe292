package io.rpcnet.internal.tls;

import java.security.cert.X509Certificate;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.StringUtils;

import io.rpcnet.internal.log.Printable;

/**
 * The names of which a peer's certificate must have one, in addition to a trusted CA.
 */
public record PeerIdentities(String key, List<String> expected, List<CertificateNames> patterns) {

	/** In characters. A certificate may have thousands of long names. */
	private static final int LONGEST_TEXT = 300;

	/**
	 * Parse the names.
	 * @param key the property that has the names, for messages
	 * @param expected the DNS names and SPIFFE IDs, in which a star stands for one whole
	 * label or segment; empty for any peer
	 * @throws FailureAnalyzedException if no certificate can have one of the names
	 */
	public PeerIdentities(String key, List<String> expected) {
		this(key, expected, expected.stream().map((name) -> new CertificateNames(key, name)).toList());
	}

	/**
	 * Return a copy of a bundle's material that only trusts peers with one of the names.
	 * @throws FailureAnalyzedException if the bundle has its own trust manager, to which
	 * no check can be added
	 */
	TlsMaterial restrict(TlsMaterial material) {
		TlsMaterial restricted = this.patterns.isEmpty() ? material : material.checking((chain) -> check(chain[0]));
		if (restricted == null) {
			throw new FailureAnalyzedException(
					"The property '%s' cannot be used with the trust manager of this SSL bundle.".formatted(this.key),
					"Use a trust manager that extends X509ExtendedTrustManager, or check "
							+ "the peer identities in the trust manager itself.");
		}
		return restricted;
	}

	/**
	 * Check the peer's own certificate.
	 * @throws UnexpectedPeerException if it has none of the names
	 */
	void check(X509Certificate certificate) throws UnexpectedPeerException {
		String mismatch = mismatch(ChainCertificate.alternativeNames(certificate));
		if (mismatch != null) {
			throw new UnexpectedPeerException(mismatch);
		}
	}

	/**
	 * Check the alternative names of a certificate.
	 * @return why they do not match, as a clause; null if one of them does
	 */
	public @Nullable String mismatch(List<String> names) {
		if (this.patterns.stream().anyMatch((pattern) -> pattern.isOneOf(names))) {
			return null;
		}
		return "its certificate is for %s, but '%s' expects %s".formatted(text(names), this.key, this.expected);
	}

	/** Return the alternative names of a peer's certificate, for a message. */
	static String text(List<String> names) {
		return StringUtils.truncate(Printable.text(names), LONGEST_TEXT);
	}

}
