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
import reactor.core.scheduler.Schedulers;

/**
 * Tells listeners of refused peers whose certificate was valid once. Each certificate is
 * reported once an hour for each host, and only for a few hosts: certificates are public,
 * and anybody can send one, although only its owner can complete the handshake.
 */
final class RejectionNotifier {

	/** Has no listeners. */
	static final RejectionNotifier NONE = new RejectionNotifier(List::of);

	// Logging configurations refer to this name
	private static final Logger logger = LoggerFactory.getLogger("io.rpcnet.internal.tls.RefusedPeerListener");

	private static final long PERIOD = Duration.ofHours(1).toNanos();

	private static final int MOST_CERTIFICATES = 1000;

	private static final int MOST_HOSTS = 10;

	private final Supplier<List<RejectedPeerListener>> listeners;

	private final Map<X509Certificate, Set<String>> told = new HashMap<>();

	private long since = System.nanoTime();

	private volatile boolean noListeners;

	/**
	 * Create a record.
	 * @param listeners returns the listeners; first called at the first refusal, on a
	 * thread that may block
	 */
	RejectionNotifier(Supplier<List<RejectedPeerListener>> listeners) {
		this.listeners = listeners;
	}

	/**
	 * Return whether there are no listeners. Unknown, and false, until the first refusal.
	 */
	boolean hasNoListeners() {
		return this.noListeners;
	}

	/**
	 * Record a refusal. Never blocks.
	 * @param address the peer's address, or null if the connection closed before it was
	 * known
	 */
	void add(X509Certificate certificate, @Nullable SocketAddress address, String reason) {
		if (address != null && !this.noListeners && addHost(certificate, address)) {
			// The listeners may be beans that are not created yet, and have to wait for
			// the application's start
			Schedulers.boundedElastic().schedule(() -> tell(certificate, address, reason));
		}
	}

	private synchronized boolean addHost(X509Certificate certificate, SocketAddress address) {
		long now = System.nanoTime();
		if (now - this.since > PERIOD) {
			this.since = now;
			this.told.clear();
		}
		if (this.told.size() >= MOST_CERTIFICATES && !this.told.containsKey(certificate)) {
			return false;
		}
		String host = (address instanceof InetSocketAddress named) ? named.getHostString() : address.toString();
		Set<String> hosts = this.told.computeIfAbsent(certificate, (key) -> new HashSet<>());
		return hosts.size() < MOST_HOSTS && hosts.add(host);
	}

	private void tell(X509Certificate certificate, SocketAddress address, String reason) {
		try {
			List<RejectedPeerListener> found = this.listeners.get();
			this.noListeners = found.isEmpty();
			found.forEach((listener) -> listener.rejected(certificate, address, reason));
		}
		catch (RuntimeException ex) {
			logger.warn("A rejected certificate could not be recorded", ex);
		}
	}

}
