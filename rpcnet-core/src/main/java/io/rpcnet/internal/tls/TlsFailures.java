package io.rpcnet.internal.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;

import javax.net.ssl.SSLException;

import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Explains why a TLS handshake failed, if the cause is a certificate. The JDK and
 * BoringSSL report the same causes in different words.
 */
public final class TlsFailures {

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
		RevokedCertificateException revoked = find(failure, RevokedCertificateException.class);
		if (revoked != null) {
			return "is rejected: %s.".formatted(revoked.getMessage());
		}
		if (hasCause(failure, CertificateExpiredException.class)) {
			return "has an expired certificate: renew it on that peer.";
		}
		if (hasCause(failure, CertificateNotYetValidException.class)) {
			return "has a certificate that is not valid yet: check the clocks of both machines.";
		}
		if (hasCause(failure, CertPathBuilderException.class) || hasCause(failure, CertPathValidatorException.class)) {
			return "has a certificate from a certificate authority (CA) that this node's SSL bundle does not trust.";
		}
		SSLException alert = find(failure, SSLException.class);
		return (alert != null) ? alert(String.valueOf(alert.getMessage()).toLowerCase(Locale.ROOT)) : null;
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
	 * Return whether a peer was refused because of its name, although its authority is
	 * trusted.
	 * @param failure the failure of a handshake, or of the connection after it
	 * @return true if the peer's certificate has none of the expected names
	 */
	public static boolean isUnexpected(Throwable failure) {
		return unexpected(failure) != null;
	}

	private static @Nullable String unexpected(Throwable failure) {
		CertificateException rejection = find(failure, CertificateException.class);
		String message = (rejection != null) ? String.valueOf(rejection.getMessage()) : "";
		if (rejection instanceof UnexpectedPeerException) {
			return "has an unexpected identity: %s.".formatted(message);
		}
		// The JDK has no special exception for a wrong host name
		return (message.startsWith("No subject alternative") || message.startsWith("No name matching"))
				? "has a certificate for another host name. The name is verified for a 'dns:' address, or if "
						+ "'rpcnet.client.ssl.verify-host-names' is true."
				: null;
	}

	static boolean hasCause(Throwable failure, Class<? extends Throwable> type) {
		return find(failure, type) != null;
	}

	private static <T extends Throwable> @Nullable T find(Throwable failure, Class<T> type) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (type.isInstance(cause)) {
				return type.cast(cause);
			}
		}
		return null;
	}

	// A peer that refuses our certificate sends nothing but an alert
	private static @Nullable String alert(String message) {
		if (!message.contains("alert")) {
			return null;
		}
		if (message.contains("expired")) {
			return "rejects this node's certificate, because it has expired or is not valid "
					+ "yet: renew it, or check the clocks of both machines.";
		}
		if (message.contains("unknown_ca") || message.contains("certificate_unknown")
				|| message.contains("bad_certificate")) {
			return "rejects this node's certificate: it is not valid yet (check the clocks), has "
					+ "expired, is revoked, comes from a certificate authority (CA) that the peer does "
					+ "not trust, or has no name that the peer expects.";
		}
		if (message.contains("handshake_failure")) {
			return "has no key type, cipher suite or TLS version in common with this node. BoringSSL does not "
					+ "support Ed25519 keys: remove netty-tcnative from the node that has it, or use EC keys.";
		}
		return message.contains("certificate_required")
				? "requires a certificate, but this node's SSL bundle has none of a type that the peer supports."
				: null;
	}

}
