package io.rpcnet.internal.tls;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.log.RecentMessages;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Notifies listeners of rejected peers whose certificate was valid once. Each certificate
 * is reported once an hour for each host, and only for a few hosts: certificates are
 * public, and any peer can send one, although only its owner can complete the handshake.
 */
final class RejectionNotifier {

	private static final Logger logger = LoggerFactory.getLogger(RejectionNotifier.class);

	private static final long PERIOD = Duration.ofHours(1).toNanos();

	private static final int MAX_CERTIFICATES = 1000;

	private static final int MAX_HOSTS = 10;

	private final Supplier<List<RejectedPeerListener>> listeners;

	private final Map<X509Certificate, Set<String>> reported = new HashMap<>();

	private final RecentMessages recent = new RecentMessages();

	private long since = System.nanoTime();

	/**
	 * Create a record.
	 * @param listeners returns the listeners; first called at the first rejection, on a
	 * thread that may block
	 */
	RejectionNotifier(Supplier<List<RejectedPeerListener>> listeners) {
		this.listeners = listeners;
	}

	/**
	 * Record a rejection. Never blocks.
	 * @param address the peer's address, or null if the connection closed before it was
	 * known
	 */
	void add(X509Certificate certificate, @Nullable SocketAddress address, String reason) {
		if (address == null) {
			return;
		}
		String host = (address instanceof InetSocketAddress named) ? named.getHostString() : address.toString();
		this.recent.add("'%s' at %s: %s".formatted(CertificateNames.nameOf(certificate), host, reason));
		if (addHost(certificate, host)) {
			// The listeners may be beans that are not created yet, and have to wait for
			// the application's startup
			RpcScheduler.REQUESTS.get().schedule(() -> report(certificate, address, reason));
		}
	}

	List<String> recent() {
		return this.recent.all();
	}

	private synchronized boolean addHost(X509Certificate certificate, String host) {
		long now = System.nanoTime();
		if (now - this.since > PERIOD) {
			this.since = now;
			this.reported.clear();
		}
		if (this.reported.size() >= MAX_CERTIFICATES && !this.reported.containsKey(certificate)) {
			return false;
		}
		Set<String> hosts = this.reported.computeIfAbsent(certificate, (key) -> new HashSet<>());
		return hosts.size() < MAX_HOSTS && hosts.add(host);
	}

	private void report(X509Certificate certificate, SocketAddress address, String reason) {
		try {
			this.listeners.get().forEach((listener) -> listener.rejected(certificate, address, reason));
		}
		catch (RuntimeException ex) {
			logger.warn("A rejected certificate could not be recorded", ex);
		}
	}

}
