package io.rpcnet.internal.balancer;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;

import io.rpcnet.cluster.Node;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.HostAndPort;

/**
 * The servers of a {@code dns:} address. If a lookup fails, the known servers stay.
 * Thread-safe.
 */
final class DnsServers extends PollingMembership {

	private static final Duration INTERVAL = Duration.ofSeconds(10);

	private static final Duration PAUSE = Duration.ofSeconds(1);

	/**
	 * How long a cache may hide the successor of a server: the TTL of kubeadm's CoreDNS.
	 */
	private static final Duration STALE = Duration.ofSeconds(30);

	private final WarningThrottle warnings = new WarningThrottle(LoggerFactory.getLogger(DnsServers.class));

	private final HostAndPort name;

	private final String dataMimeType;

	private final EventLoops loops;

	private final Predicate<FixedAddress> connected;

	private final Runnable changed;

	private volatile Set<FixedAddress> servers = Set.of();

	private volatile @Nullable String obstacle;

	private volatile long staleUntil = System.nanoTime();

	DnsServers(HostAndPort name, String dataMimeType, EventLoops loops, Predicate<FixedAddress> connected,
			Runnable changed) {
		this.name = name;
		this.dataMimeType = dataMimeType;
		this.loops = loops;
		this.connected = connected;
		this.changed = changed;
		this.obstacle = "The host name '%s' is still being resolved.".formatted(name.host());
		begin(INTERVAL);
	}

	@Override
	protected void refresh() {
		try {
			update(this.loops.resolveAll(this.name.host()).stream().map(this::server).collect(Collectors.toSet()));
			this.obstacle = null;
		}
		catch (UnknownHostException | RuntimeException ex) {
			String reason = Printable.text(String.valueOf(ex.getMessage()));
			this.obstacle = "The host name '%s' cannot be resolved: %s.".formatted(this.name.host(), reason);
			this.warnings.warn("Cannot resolve dns:{}, so its last known addresses are kept: {}", this.name, reason);
		}
		if (this.servers.stream().noneMatch(this.connected)) {
			refreshSoon();
		}
	}

	private FixedAddress server(InetAddress address) {
		// Certificates and SNI have names without the dot of an absolute name
		return new FixedAddress(new HostAndPort(NetUtil.toAddressString(address), this.name.port()).toString(),
				this.dataMimeType, StringUtils.trimTrailingCharacter(this.name.host(), '.'));
	}

	private void update(Set<FixedAddress> found) {
		// A stale response may list only servers that are gone
		Set<FixedAddress> next = found.stream().anyMatch(this.connected) ? found
				: Stream.concat(found.stream(), this.servers.stream().filter(this.connected))
					.collect(Collectors.toSet());
		if (!next.equals(this.servers)) {
			this.servers = next;
			this.changed.run();
		}
	}

	@Override
	Duration pause() {
		return PAUSE;
	}

	/**
	 * Look up the name soon, if it has the address of a server that drains or is lost.
	 */
	void ended(Node server) {
		if (this.servers.stream().anyMatch((known) -> known.address().equals(server.rpcAddress()))) {
			this.staleUntil = System.nanoTime() + STALE.toNanos();
			refreshSoon();
		}
	}

	/** Return how much longer responses may lack the successor of a server. */
	Duration staleFor() {
		return Duration.ofNanos(Math.max(0, this.staleUntil - System.nanoTime()));
	}

	Set<FixedAddress> servers() {
		return this.servers;
	}

	/** Return why the last lookup has not succeeded, or null. */
	@Nullable String obstacle() {
		return this.obstacle;
	}

}
