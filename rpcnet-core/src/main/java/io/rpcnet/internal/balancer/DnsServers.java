package io.rpcnet.internal.balancer;

import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.balancer.discovery.FixedAddress;
import io.rpcnet.internal.balancer.discovery.PeriodicLookup;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.HostAndPort;

/**
 * The servers of a {@code dns:} address. If a lookup fails, the known servers stay.
 * Thread-safe.
 * <p>
 * Unlike {@code DirectorNodes}, it bypasses the JVM's DNS cache, because each pod of a
 * rolling update has a new address.
 */
final class DnsServers extends PeriodicLookup {

	private static final Duration INTERVAL = Duration.ofSeconds(10);

	private static final Duration PAUSE = Duration.ofSeconds(1);

	/** How long a DNS cache may hide the successor of a server. */
	private static final Duration STALE = Duration.ofSeconds(30);

	private final WarningThrottle warnings = new WarningThrottle(LoggerFactory.getLogger(DnsServers.class));

	private final HostAndPort name;

	private final String dataMimeType;

	private final EventLoops loops;

	private final Supplier<Set<String>> connected;

	private final Runnable changed;

	private volatile Set<String> addresses = Set.of();

	private volatile @Nullable String obstacle;

	private volatile long staleUntil = System.nanoTime();

	DnsServers(HostAndPort name, String dataMimeType, EventLoops loops, Supplier<Set<String>> connected,
			Runnable changed) {
		this.name = name;
		this.dataMimeType = dataMimeType;
		this.loops = loops;
		this.connected = connected;
		this.changed = changed;
		this.obstacle = "The host name '%s' is still being resolved.".formatted(name.host());
		begin(INTERVAL, PAUSE);
	}

	@Override
	protected void refresh() {
		try {
			update();
			this.obstacle = null;
		}
		catch (UnknownHostException | RuntimeException ex) {
			String reason = Printable.text(String.valueOf(ex.getMessage()));
			this.obstacle = "The host name '%s' cannot be resolved: %s.".formatted(this.name.host(), reason);
			this.warnings.warn("Cannot resolve dns:{}, so its last known addresses are kept: {}", this.name, reason);
		}
		if (Collections.disjoint(this.addresses, this.connected.get())) {
			refreshSoon();
		}
	}

	private void update() throws UnknownHostException {
		Set<String> found = new HashSet<>();
		this.loops.resolveAll(this.name.host())
			.forEach((ip) -> found.add(NetUtil.toSocketAddressString(NetUtil.toAddressString(ip), this.name.port())));
		Set<String> usable = this.connected.get();
		// A stale response may list only servers that are gone
		if (Collections.disjoint(found, usable)) {
			this.addresses.stream().filter(usable::contains).forEach(found::add);
		}
		if (!found.equals(this.addresses)) {
			this.addresses = found;
			this.changed.run();
		}
	}

	/** Look up the name soon if one of its servers drains or is lost. */
	void ended(NodeConnection connection) {
		if (this.addresses.contains(connection.node().id())) {
			this.staleUntil = System.nanoTime() + STALE.toNanos();
			refreshSoon();
		}
	}

	/** Return how much longer responses may lack the successor of a server. */
	Duration staleFor() {
		return Duration.ofNanos(Math.max(0, this.staleUntil - System.nanoTime()));
	}

	Stream<FixedAddress> servers() {
		return this.addresses.stream().map((address) -> new FixedAddress(address, this.dataMimeType, this.name.host()));
	}

	/** Return why the last lookup has not succeeded, or null. */
	@Nullable String obstacle() {
		return this.obstacle;
	}

}
