package io.rpcnet.internal.balancer.discovery;

import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.internal.net.HostAndPort;

/**
 * Directors of a cluster that this application does not belong to, presented as nodes.
 * Each address of their names is a node. Names are looked up every 30 seconds, and when a
 * connection has to be opened. If that fails, the known nodes stay.
 * <p>
 * A load balancer ties each connection to one director. So there are at least three
 * connections, even to a single address, which {@code DirectorSpreader} spreads.
 */
public final class DirectorNodes extends PollingMembership {

	private static final Logger logger = LoggerFactory.getLogger(DirectorNodes.class);

	private static final int MIN_CONNECTIONS = 3;

	private static final Duration INTERVAL = Duration.ofSeconds(30);

	private final List<HostAndPort> directors;

	private final @Nullable String region;

	private final @Nullable Duration maxWait;

	private volatile Map<String, String> hosts = Map.of();

	private volatile @Nullable String obstacle;

	/**
	 * Start to look up directors that find the nodes for all calls.
	 * @param directors their names or IP addresses, and ports
	 */
	public DirectorNodes(List<HostAndPort> directors) {
		this(directors, null, null);
	}

	/**
	 * Start to look up the directors of another region.
	 * @param directors their names or IP addresses, and ports
	 * @param region the name of the region
	 * @param maxWait how long they may be unresponsive before calls to them fail
	 */
	public DirectorNodes(List<HostAndPort> directors, @Nullable String region, @Nullable Duration maxWait) {
		this.directors = List.copyOf(directors);
		this.region = region;
		this.maxWait = maxWait;
		begin(INTERVAL, Duration.ZERO);
	}

	@Override
	protected void refresh() {
		Map<String, String> found = new LinkedHashMap<>();
		this.directors.forEach((director) -> look(director, found));
		if (!found.isEmpty()) {
			this.hosts = Map.copyOf(found);
			replace(nodes(List.copyOf(found.keySet())));
		}
	}

	private void look(HostAndPort director, Map<String, String> found) {
		try {
			director.resolve().forEach((address) -> found.put(address.toString(), director.host()));
			this.obstacle = null;
		}
		catch (UnknownHostException ex) {
			this.obstacle = "The host name '%s' cannot be resolved.".formatted(director.host());
			logger.debug("Cannot look up the director {}", director, ex);
		}
	}

	private Map<String, Node> nodes(List<String> addresses) {
		int each = Math.max(1, (MIN_CONNECTIONS + addresses.size() - 1) / addresses.size());
		Map<String, Node> nodes = new LinkedHashMap<>();
		for (String address : addresses) {
			for (int i = 1; i <= each; i++) {
				String id = address + "#" + i;
				nodes.put(id,
						Node.builder(id, (this.region != null) ? this.region : address)
							.role(NodeRole.DIRECTOR)
							.region(this.region)
							.rpcAddress(address)
							.build());
			}
		}
		return nodes;
	}

	/**
	 * Return the name of the other region that the directors belong to, or null if they
	 * find the nodes for all calls.
	 */
	public @Nullable String region() {
		return this.region;
	}

	/**
	 * Return how long the directors may be unresponsive before calls to them fail, or
	 * null for as long as their connection allows.
	 */
	public @Nullable Duration maxWait() {
		return this.maxWait;
	}

	/** Return the name whose certificate a director must have. */
	public @Nullable String host(String address) {
		return this.hosts.get(address);
	}

	/** Return why a director is unknown, or null. */
	public @Nullable String obstacle() {
		return this.obstacle;
	}

	@Override
	public String toString() {
		return this.directors.toString();
	}

}
