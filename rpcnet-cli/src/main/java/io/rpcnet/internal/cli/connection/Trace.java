package io.rpcnet.internal.cli.connection;

import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

import org.jspecify.annotations.Nullable;

/**
 * Reports connections and calls for {@code -v}. Never reports tokens, payloads or the
 * values of metadata.
 *
 * @param lines receives each line on any thread, or null to report nothing
 */
public record Trace(@Nullable Consumer<String> lines) {

	/** Reports nothing. */
	public static final Trace OFF = new Trace(null);

	public boolean isEnabled() {
		return this.lines != null;
	}

	public void log(String format, Object... values) {
		if (this.lines != null) {
			this.lines.accept("* " + format.formatted(values));
		}
	}

	public void skipped(Address address, CallFailedException reason) {
		log("Skipped %s: %s", address, String.valueOf(reason.getMessage()));
	}

	/**
	 * Report a new connection.
	 * @param start the nano time at which connecting began
	 */
	void connected(Address address, Socket socket, @Nullable Tls tls, long start) throws IOException {
		if (!isEnabled()) {
			return;
		}
		log("Connected to %s (%s) in %d ms", address, socket.getInetAddress().getHostAddress(), millisSince(start));
		if (tls != null && socket instanceof SSLSocket secured) {
			SSLSession session = secured.getSession();
			X509Certificate server = (X509Certificate) session.getPeerCertificates()[0];
			log("TLS: %s, %s, host name %s", session.getProtocol(), session.getCipherSuite(),
					tls.verifiesHostName(address) ? "verified" : "not verified");
			log("Server certificate: '%s', issued by '%s', valid until %s", server.getSubjectX500Principal(),
					server.getIssuerX500Principal(), server.getNotAfter().toInstant());
			log("Client certificate: %s",
					(session.getLocalPrincipal() != null) ? "'" + session.getLocalPrincipal() + "'" : "none");
		}
		else {
			log("TLS: off");
		}
	}

	/**
	 * Report the outcome and duration of a call.
	 * @param start the nano time at which the call began
	 */
	void ended(byte[] metadata, @Nullable CallFailedException failure, long start, long bytes) {
		if (isEnabled()) {
			log("%s: %s after %d ms, %d bytes received", RequestMetadata.route(metadata),
					(failure != null) ? failure.status() : "OK", millisSince(start), bytes);
		}
	}

	private static long millisSince(long start) {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
	}

}
