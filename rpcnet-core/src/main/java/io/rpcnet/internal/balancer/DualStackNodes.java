package io.rpcnet.internal.balancer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.wire.ServerIdentity;

/**
 * Makes one node of an IPv4 and an IPv6 address whose connections have the same
 * {@link ServerIdentity}. Both connections stay open. Calls use IPv4, and IPv6 only while
 * IPv4 fails.
 * <p>
 * An identity that two addresses of one family have merges nothing. So even a server with
 * the same certificate cannot displace one that responds over IPv4.
 * <p>
 * Used only under the lock of one {@link LoadBalancingSelector}.
 */
final class DualStackNodes {

	private List<Pair> pairs = List.of();

	private Set<NodeConnection> standby = Set.of();

	/** Return the connections that the last {@link #merge} has left out. */
	Set<NodeConnection> standby() {
		return this.standby;
	}

	/**
	 * Return whether an event of a connection can change the result of the last merge.
	 */
	boolean mayChange(List<NodeConnection> merged) {
		return !this.pairs.isEmpty()
				|| (merged.stream().anyMatch(NodeConnection::isIpv6) && !findPairs(merged).isEmpty());
	}

	/** Return whether any connection uses IPv6, or is being opened to an IPv6 address. */
	static boolean hasIpv6(List<NodeConnection> all) {
		return all.stream()
			.anyMatch((connection) -> connection.isIpv6()
					|| String.valueOf(connection.node().rpcAddress()).startsWith("["));
	}

	/** Return one connection for each node. */
	List<NodeConnection> merge(List<NodeConnection> all) {
		List<Pair> found = findPairs(all);
		found.addAll(interruptedPairs(all, found));
		this.pairs.stream().filter((pair) -> !found.contains(pair)).forEach((pair) -> pair.ipv6().setPrimary(null));
		Set<NodeConnection> unused = new HashSet<>();
		for (Pair pair : found) {
			pair.ipv6().setPrimary(pair.ipv4().node());
			unused.add(pair.needsIpv6() ? pair.ipv4() : pair.ipv6());
		}
		this.pairs = found;
		this.standby = unused;
		return all.stream().filter((connection) -> !unused.contains(connection)).toList();
	}

	private static List<Pair> findPairs(List<NodeConnection> all) {
		Map<ServerIdentity, List<NodeConnection>> servers = new HashMap<>();
		for (NodeConnection connection : all) {
			ServerIdentity identity = connection.serverIdentity();
			if (identity != null) {
				servers.computeIfAbsent(identity, (key) -> new ArrayList<>()).add(connection);
			}
		}
		List<Pair> found = new ArrayList<>();
		for (List<NodeConnection> server : servers.values()) {
			if (server.size() == 2) {
				NodeConnection one = server.get(0);
				NodeConnection other = server.get(1);
				if (one.isIpv6() != other.isIpv6() && takeSameCalls(one.node(), other.node())) {
					found.add(one.isIpv6() ? new Pair(other, one) : new Pair(one, other));
				}
			}
		}
		return found;
	}

	// A registry describes each address separately
	private static boolean takeSameCalls(Node one, Node other) {
		return one.tags().equals(other.tags()) && one.contracts().equals(other.contracts());
	}

	/**
	 * Return the earlier pairs that stay, because a closed connection disproves nothing.
	 */
	private List<Pair> interruptedPairs(List<NodeConnection> all, List<Pair> proven) {
		// By id, because connections are replaced
		Map<String, NodeConnection> unpaired = new HashMap<>();
		all.forEach((connection) -> unpaired.put(connection.node().id(), connection));
		for (Pair pair : proven) {
			unpaired.remove(pair.ipv4().node().id());
			unpaired.remove(pair.ipv6().node().id());
		}
		List<Pair> interrupted = new ArrayList<>();
		for (Pair pair : this.pairs) {
			NodeConnection ipv4 = unpaired.get(pair.ipv4().node().id());
			NodeConnection ipv6 = unpaired.get(pair.ipv6().node().id());
			if (ipv4 != null && ipv6 != null && !(ipv4.isUsable() && ipv6.isUsable())) {
				interrupted.add(new Pair(ipv4, ipv6));
			}
		}
		return interrupted;
	}

	/** Find out whether nodes that do not respond over IPv4 respond over IPv6. */
	void probe() {
		this.pairs.stream().filter((pair) -> pair.ipv4().isDoubtful()).map(Pair::ipv6).forEach(NodeConnection::probe);
	}

	private record Pair(NodeConnection ipv4, NodeConnection ipv6) {

		// A frozen process responds on neither connection
		boolean needsIpv6() {
			return this.ipv6.isUsable()
					&& (!this.ipv4.isUsable() || (this.ipv4.isUnresponsive() && !this.ipv6.isDoubtful()));
		}

	}

}
