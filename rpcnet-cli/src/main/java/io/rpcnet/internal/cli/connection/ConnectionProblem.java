package io.rpcnet.internal.cli.connection;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.regex.Pattern;

import javax.net.ssl.SSLException;

import org.jspecify.annotations.Nullable;

/**
 * Explains why there is no connection to a node, and suggests a fix.
 */
final class ConnectionProblem {

	private static final String CLIENT_CERTIFICATE = "Check that --certificate and --key specify a valid certificate "
			+ "from a CA that the node trusts. The node's log states the cause.";

	/** A node that rejects a certificate after the handshake sends no alert. */
	private static final String NO_REASON = "The node's log states the cause, such as a revoked certificate. "
			+ "If either machine is overloaded, the TLS handshake may have timed out: try again.";

	/** The JDK names a received alert only in its message. */
	private static final Pattern CERTIFICATE_ALERT = Pattern.compile("alert: (\\w*certificate|unknown_ca)");

	/** The JDK has no separate exception for a peer that does not use TLS. */
	private static final String NOT_TLS = "Unsupported or unrecognized";

	private ConnectionProblem() {
	}

	/**
	 * Explain why a node did not respond.
	 * @param tls the TLS settings of the connection, or null for plain text
	 */
	static CallFailedException explain(Address address, IOException reason, @Nullable Tls tls) {
		if (reason instanceof UnknownHostException) {
			return unavailable("The host name '%s' cannot be resolved.".formatted(address.host()),
					"Check the name, or use an IP address.");
		}
		if (reason instanceof ConnectException) {
			return unavailable("Nothing is listening on %s.".formatted(address),
					"Check that the node is running and that this is its RPC port (%d by default)."
						.formatted(Address.USUAL_PORT));
		}
		if (reason instanceof NoRouteToHostException) {
			return unavailable("There is no route to %s.".formatted(address), "Check the address and the network.");
		}
		if (find(reason, SocketTimeoutException.class) != null) {
			return unavailable("The connection to %s timed out.".formatted(address),
					"Check that the machine is up and that no firewall blocks the port.");
		}
		// With TLS 1.3, a rejected client may see an alert, a reset or the
		// end of the stream
		CallFailedException rejection = (tls != null && find(reason, CertificateException.class) == null)
				? tls.diagnose(address) : null;
		if (rejection != null) {
			return rejection;
		}
		if (reason instanceof SSLException) {
			return explainTls(address, reason);
		}
		return unavailable("%s closed the connection.".formatted(address), (tls != null) ? NO_REASON
				: "Check that this is the RPC port, and use --plain only for nodes without TLS.");
	}

	private static CallFailedException explainTls(Address address, IOException reason) {
		if (find(reason, CertificateExpiredException.class) != null) {
			return unavailable("The certificate of %s has expired.".formatted(address),
					"See the runbook 'A certificate expires'.");
		}
		if (find(reason, CertificateNotYetValidException.class) != null) {
			return unavailable("The certificate of %s is not valid yet.".formatted(address),
					"See the runbook 'Clocks differ'.");
		}
		Throwable wrongHost = find(reason, HostTrustManager.WrongHostException.class);
		if (wrongHost != null) {
			return unavailable(
					"The certificate of %s does not match the host name: it is for %s.".formatted(address,
							wrongHost.getMessage()),
					"Connect to one of these names, or add '%s' to the certificate. To accept any certificate from the CA in --ca, "
						.formatted(address.host())
							+ "add --verify-host-names=false, or CLUSTER.verify-host-names=false in the clusters file.");
		}
		if (find(reason, CertificateException.class) != null) {
			return unavailable("The certificate of %s is from a CA that is not trusted.".formatted(address),
					"Specify the certificate authority (CA) of the cluster with --ca. "
							+ "For a development node that sets 'rpcnet.dev.directory', set RPCNET_DEV_DIRECTORY instead.");
		}
		String message = String.valueOf(reason.getMessage());
		if (message.contains(NOT_TLS)) {
			return unavailable("%s does not use TLS.".formatted(address),
					"Check that this is the RPC port (%d by default), and use --plain for nodes without TLS."
						.formatted(Address.USUAL_PORT));
		}
		if (!CERTIFICATE_ALERT.matcher(message).find()) {
			return unavailable("The TLS handshake with %s failed (%s).".formatted(address, message), NO_REASON);
		}
		return new CallFailedException("UNAUTHENTICATED",
				"%s rejected the TLS connection (%s).".formatted(address, message), CLIENT_CERTIFICATE);
	}

	private static @Nullable Throwable find(Throwable thrown, Class<? extends Throwable> type) {
		Throwable cause = thrown;
		while (cause != null && !type.isInstance(cause)) {
			cause = cause.getCause();
		}
		return cause;
	}

	/**
	 * Explain why a node that accepted the connection sends nothing.
	 */
	static CallFailedException noResponse(Address address) {
		return (address.port() == Address.GOSSIP_PORT)
				? unavailable("%s does not respond.".formatted(address),
						"%d is the gossip port. Try the RPC port, %d by default.".formatted(Address.GOSSIP_PORT,
								Address.USUAL_PORT))
				: unavailable("%s accepts connections but does not respond.".formatted(address),
						"Check that this is the RPC port, not the gossip port. "
								+ "If it is, the node is unresponsive: see the runbook 'A node is down'.");
	}

	/**
	 * Explain why calls ended with their connection.
	 */
	static CallFailedException lost(Address address) {
		return new CallFailedException("ABORTED", "The connection to %s was lost.".formatted(address),
				"The call may have been executed.");
	}

	static CallFailedException unresponsive(Address address) {
		return new CallFailedException("ABORTED", "%s has stopped responding.".formatted(address),
				"See the runbook 'A node is down'.");
	}

	static CallFailedException closed(Address address) {
		return new CallFailedException("CANCELLED", "The connection to %s was closed.".formatted(address), "");
	}

	private static CallFailedException unavailable(String message, String advice) {
		return new CallFailedException("UNAVAILABLE", message, advice);
	}

}
