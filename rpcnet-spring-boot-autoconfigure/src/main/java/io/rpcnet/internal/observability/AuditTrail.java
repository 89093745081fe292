package io.rpcnet.internal.observability;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.Principal;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.Lifecycle;

import io.rpcnet.internal.lifecycle.AbstractLifecycle;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.security.ForwardedOperator;
import io.rpcnet.internal.security.RejectedCall;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.tls.CertificateNames;
import io.rpcnet.internal.tls.RejectedPeerListener;

/**
 * Records rejected calls, peers and actions, and the actions of operators. Writes them to
 * the logger {@value #LOGGER} and publishes them as audit events. Thread-safe, and never
 * blocks a caller.
 * <p>
 * Implements {@link Lifecycle} without a phase, so that it stops after the servers and
 * before the beans that store events are destroyed.
 */
public final class AuditTrail extends AbstractLifecycle
		implements RejectedCallListener, RejectedPeerListener, AutoCloseable {

	static final String LOGGER = "io.rpcnet.audit";

	static final String CALL_REJECTED = "RPC_CALL_REFUSED";

	static final String PEER_REJECTED = "RPC_PEER_REFUSED";

	static final String ACTION_REJECTED = "RPC_ACTION_REFUSED";

	static final int MAX_CHARACTERS = 1000;

	private static final int MAX_READERS = 100;

	/** How long a stop waits at most for events that are not stored yet. */
	private static final Duration MAX_WAIT = Duration.ofSeconds(5);

	private static final Logger logger = LoggerFactory.getLogger(LOGGER);

	private final @Nullable AuditEvents events;

	private final AuditQueue queue;

	private final RejectionRateLimiter calls = new RejectionRateLimiter();

	private final RejectionRateLimiter peers = new RejectionRateLimiter();

	private final RejectionRateLimiter actions = new RejectionRateLimiter();

	private final Set<List<String>> readers = new HashSet<>();

	private long readersSince = System.nanoTime();

	/**
	 * Create an audit trail.
	 * @param events stores the events, or null to only log them
	 */
	public AuditTrail(@Nullable AuditEvents events, RpcThreads threads) {
		this.queue = new AuditQueue(MAX_WAIT, threads);
		this.events = events;
		// The bean is lazy, so Spring does not start it
		start();
	}

	@Override
	public void rejected(RejectedCall call) {
		this.calls.add((others) -> {
			String name = name(call.caller());
			String certificate = (call.certificate() != null) ? nameOf(call.certificate()) : null;
			logger.info("{} a call to '{}' by {}{}: {}{}",
					call.enforced() ? "Refused" : "'rpcnet.security.enforce' is false: allowed",
					Printable.text(call.route()), who(name, certificate), at(call.peer()),
					Printable.text(bounded(call.reason())), more(others));
			Map<String, @Nullable Object> data = new LinkedHashMap<>();
			data.put("route", call.route());
			data.put("peer", address(call.peer()));
			data.put("certificate", certificate);
			data.put("status", call.status().name());
			data.put("reason", call.reason());
			data.put("enforced", call.enforced());
			data.put("others", others);
			store(name, CALL_REJECTED, data);
		});
	}

	@Override
	public void rejected(X509Certificate certificate, SocketAddress address, String reason) {
		this.peers.add((others) -> {
			String name = nameOf(certificate);
			String serialNumber = certificate.getSerialNumber().toString(16);
			logger.info("Refused the peer {}{} with the certificate serial number {}: {}{}", who(name, null),
					at(address), serialNumber, Printable.text(bounded(reason)), more(others));
			Map<String, @Nullable Object> data = new LinkedHashMap<>();
			data.put("certificate", name);
			data.put("serialNumber", serialNumber);
			data.put("peer", address(address));
			data.put("reason", reason);
			data.put("others", others);
			store(name, PEER_REJECTED, data);
		});
	}

	/**
	 * Record that an operator was rejected an action on this node.
	 * @param who the operator, or null if unknown
	 * @param address the address that the request came from, or null if unknown
	 * @param action the requested action
	 * @param reason why it was rejected
	 */
	public void rejected(@Nullable Principal who, @Nullable SocketAddress address, String action, String reason) {
		this.actions.add((others) -> {
			String name = name(who);
			logger.info("Refused the action '{}' requested by {}{}: {}{}", Printable.text(bounded(action)),
					who(name, null), at(address), Printable.text(bounded(reason)), more(others));
			Map<String, @Nullable Object> data = new LinkedHashMap<>();
			data.put("action", action);
			data.put("peer", address(address));
			data.put("reason", reason);
			data.put("others", others);
			store(name, ACTION_REJECTED, data);
		});
	}

	/**
	 * Record the action of an operator on this node.
	 * @param who the operator, or null if unknown
	 * @param address the address that the request came from, or null if unknown
	 * @param action the action, such as {@code drain}
	 * @param details what the action has changed, as strings and numbers
	 */
	public void done(@Nullable Principal who, @Nullable SocketAddress address, String action,
			Map<String, Object> details) {
		String name = name(who);
		logger.info("{}{} asked this node to {}", who(name, null), at(address),
				details.isEmpty() ? action : "change its " + action + ": " + Printable.text(details));
		Map<String, @Nullable Object> data = new LinkedHashMap<>();
		data.put("peer", address(address));
		data.putAll(details);
		store(name, "RPC_" + action.toUpperCase(Locale.ROOT), data);
	}

	/**
	 * Record that an operator has read the state of this node through a node that is not
	 * a trusted director. The web UI polls, so each pair is recorded once a minute.
	 */
	public void read(ForwardedOperator reader) {
		String name = name(reader.principal());
		String forwarder = name(reader.forwarder().principal());
		if (isNewReader(List.of(name, forwarder))) {
			logger.info("{} read the state of this node through {}", who(name, null), who(forwarder, null));
			store(name, "RPC_READ", new LinkedHashMap<String, @Nullable Object>(Map.of("forwarder", forwarder)));
		}
	}

	private synchronized boolean isNewReader(List<String> names) {
		if (System.nanoTime() - this.readersSince > TimeUnit.MINUTES.toNanos(1)) {
			this.readersSince = System.nanoTime();
			this.readers.clear();
		}
		return this.readers.size() < MAX_READERS && this.readers.add(names);
	}

	private void store(String principal, String type, Map<String, @Nullable Object> data) {
		AuditEvents to = this.events;
		if (to != null) {
			data.values().removeIf(Objects::isNull);
			data.replaceAll((key, value) -> (value instanceof String text) ? bounded(text) : value);
			Instant now = Instant.now();
			this.queue.add(() -> to.record(now, principal, type, data));
		}
	}

	private static String name(@Nullable Principal who) {
		return (who != null) ? bounded(String.valueOf(who.getName())) : "";
	}

	private static String nameOf(X509Certificate certificate) {
		return bounded(CertificateNames.nameOf(certificate));
	}

	private static String who(String name, @Nullable String certificate) {
		String shown = name.isEmpty() ? "an unknown caller" : "'" + Printable.text(name) + "'";
		return (certificate == null || certificate.equals(name)) ? shown
				: shown + " with the certificate '" + Printable.text(certificate) + "'";
	}

	private static String at(@Nullable SocketAddress address) {
		return (address != null) ? " at " + Printable.text(address(address)) : "";
	}

	// A proxy may send any text as the address of its client
	private static @Nullable String address(@Nullable SocketAddress address) {
		return (address instanceof InetSocketAddress named && named.isUnresolved())
				? bounded(named.getHostString()) + ":" + named.getPort() : Objects.toString(address, null);
	}

	private static String more(int others) {
		return (others > 0) ? " (and " + others + " more)" : "";
	}

	// Some repositories cannot store long texts
	private static String bounded(String text) {
		if (text.length() <= MAX_CHARACTERS) {
			return text;
		}
		boolean inPair = Character.isHighSurrogate(text.charAt(MAX_CHARACTERS - 1));
		return text.substring(0, inPair ? MAX_CHARACTERS - 1 : MAX_CHARACTERS) + "…";
	}

	@Override
	public void stop() {
		super.stop();
		recordRest();
		this.queue.flush();
	}

	private void recordRest() {
		this.calls.recordRest();
		this.peers.recordRest();
		this.actions.recordRest();
	}

	@Override
	public void close() {
		recordRest();
		this.queue.close();
	}

}
