package io.rpcnet.internal.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;

import javax.net.ssl.SSLException;

import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

import io.rpcnet.internal.log.Causes;

/**
 * Explains why a TLS handshake failed, if the cause is a certificate. The JDK and
 * BoringSSL report the same causes in different words.
 */
public final class TlsFailures {

	private static final String WRONG_HOST = "has a certificate for another host name: %s. Connect to a name in the "
			+ "certificate, or add the host to it. Except for a 'dns:' address, you can instead list its name in "
			+ "'rpcnet.client.ssl.peer-identities', or set '" + HostNameVerification.KEY + "' to false.";

	/** Both TLS libraries have this word in the message about a received alert. */
	private static final String ALERT = "alert";

	/**
	 * A peer that rejects this node's certificate sends only an alert, and both TLS
	 * libraries report its name only in their message.
	 */
	private static final List<Alert> ALERTS = List.of(
			new Alert(List.of("expired"), true,
					"rejects this node's certificate, because it has expired or is not valid "
							+ "yet: renew it, or check the clocks of both machines."),
			new Alert(List.of("unknown_ca", "certificate_unknown", "bad_certificate"), true,
					"rejects this node's certificate: it is not valid yet (check the clocks), has "
							+ "expired, is revoked, comes from a certificate authority (CA) that the peer does "
							+ "not trust, or has no name that the peer expects."),
			new Alert(List.of("handshake_failure"), false,
					"has no key type, cipher suite or TLS version in common with this node. BoringSSL does not "
							+ "support Ed25519 keys: remove netty-tcnative from the node that has it, or use EC keys."),
			new Alert(List.of("certificate_required"), false,
					"requires a certificate, but this node's SSL bundle has none of a type that the peer supports."));

	private TlsFailures() {
	}

	/**
	 * Describe the cause of a failure.
	 * @param failure the failure of a handshake, or of the connection after it
	 * @return the end of a sentence whose subject is the peer, such as "has an expired
	 * certificate"; null if the cause is not a certificate
	 */
	public static @Nullable String of(Throwable failure) {
		String unexpected = unexpected(failure);
		if (unexpected != null) {
			return unexpected;
		}
		String revoked = message(failure, RevokedCertificateException.class);
		if (revoked != null) {
			return "is rejected: %s.".formatted(revoked);
		}
		if (Causes.include(failure, CertificateExpiredException.class)) {
			return "has an expired certificate: renew it on that peer.";
		}
		if (Causes.include(failure, CertificateNotYetValidException.class)) {
			return "has a certificate that is not valid yet: check the clocks of both machines.";
		}
		if (Causes.include(failure, CertPathBuilderException.class)
				|| Causes.include(failure, CertPathValidatorException.class)) {
			return "has a certificate from a certificate authority (CA) that this node's SSL bundle does not trust.";
		}
		Alert alert = alert(failure);
		return (alert != null) ? alert.meaning() : null;
	}

	/** Return whether the peer has rejected the certificate of this node. */
	public static boolean isRejectedByPeer(Throwable failure) {
		Alert alert = alert(failure);
		return alert != null && alert.rejectsCertificate();
	}

	/**
	 * Describe the cause of a failure for a log line that names the peer.
	 * @param failure the failure of a handshake, or of the connection after it
	 * @return a clause, such as "it has an expired certificate: renew it there"; null if
	 * the cause is not a certificate
	 */
	public static @Nullable String clause(Throwable failure) {
		String found = of(failure);
		return (found != null) ? "it " + StringUtils.trimTrailingCharacter(found, '.') : null;
	}

	/**
	 * Describe any failure of a channel for a log line that names the peer.
	 * @param cause the exception that reached the end of the pipeline
	 * @return a clause that explains a TLS failure, or else the exception's text
	 */
	public static String describe(Throwable cause) {
		Throwable root = (cause instanceof DecoderException && cause.getCause() != null) ? cause.getCause() : cause;
		if (root instanceof NotSslRecordException) {
			// The exception's message contains all bytes received
			return "it does not use TLS";
		}
		String certificate = clause(root);
		if (certificate != null) {
			return certificate;
		}
		return (root instanceof SSLException) ? "TLS failed: " + root.getMessage() : root.toString();
	}

	/**
	 * Return whether a peer was rejected because of its name, although its CA is trusted.
	 * @param failure the failure of a handshake, or of the connection after it
	 * @return true if the peer's certificate has none of the expected names
	 */
	public static boolean isUnexpected(Throwable failure) {
		return unexpected(failure) != null;
	}

	private static @Nullable String unexpected(Throwable failure) {
		String identity = message(failure, UnexpectedPeerException.class);
		if (identity != null) {
			return "has an unexpected identity: %s.".formatted(identity);
		}
		// With a bundle's own trust manager, the JDK's exception may be the only one
		String rejection = message(failure, CertificateException.class);
		return (Causes.include(failure, WrongHostException.class) || WrongHostException.isReportedBy(rejection))
				? WRONG_HOST.formatted(rejection) : null;
	}

	private static @Nullable String message(Throwable failure, Class<? extends Throwable> type) {
		return Causes.of(failure).filter(type::isInstance).findFirst().map(Throwable::getMessage).orElse(null);
	}

	private static @Nullable Alert alert(Throwable failure) {
		String message = String.valueOf(message(failure, SSLException.class)).toLowerCase(Locale.ROOT);
		return ALERTS.stream()
			.filter((alert) -> message.contains(ALERT) && alert.names().stream().anyMatch(message::contains))
			.findFirst()
			.orElse(null);
	}

	private record Alert(List<String> names, boolean rejectsCertificate, String meaning) {
	}

}
