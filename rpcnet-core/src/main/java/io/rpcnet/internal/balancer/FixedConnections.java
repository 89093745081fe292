package io.rpcnet.internal.balancer;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.rpcnet.internal.balancer.discovery.FixedAddress;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.HostAndPort;

/**
 * The connections to the fixed addresses of contracts. They stay open as long as the
 * application runs, or as long as the name of a {@code dns:} address resolves to them.
 * <p>
 * Changed only under the lock of {@link NodeConnections}, and read by any thread.
 */
final class FixedConnections {

	private final Function<FixedAddress, NodeConnection> factory;

	private final Supplier<EventLoops> loops;

	private final Consumer<FixedAddress> dnsListener;

	private final Map<FixedAddress, NodeConnection> connections = new ConcurrentHashMap<>();

	private final Map<FixedAddress, DnsServers> names = new ConcurrentHashMap<>();

	/** The servers of each contract, with its {@code dns:} addresses resolved. */
	private final Map<LoadBalancingSelector, Collection<FixedAddress>> servers = new HashMap<>();

	/**
	 * Create the connections. Nothing is connected yet.
	 * @param factory creates a connection that is not opened yet
	 * @param dnsListener receives each {@code dns:} address whose servers have changed,
	 * and must pass it to {@link #resolved}
	 */
	FixedConnections(Function<FixedAddress, NodeConnection> factory, Supplier<EventLoops> loops,
			Consumer<FixedAddress> dnsListener) {
		this.factory = factory;
		this.loops = loops;
		this.dnsListener = dnsListener;
	}

	Collection<NodeConnection> all() {
		return this.connections.values();
	}

	/** Return the servers of each {@code dns:} address of a contract. */
	Stream<DnsServers> names(LoadBalancingSelector selector) {
		return selector.addresses().stream().map(this.names::get).filter(Objects::nonNull);
	}

	/** Connect to the servers of a contract, and make them its candidates. */
	void connect(LoadBalancingSelector selector) {
		Map<String, FixedAddress> distinct = new LinkedHashMap<>();
		selector.addresses()
			.stream()
			.flatMap(this::resolve)
			.forEach((server) -> distinct.putIfAbsent(server.address(), server));
		this.servers.put(selector, distinct.values());
		selector.candidates(distinct.values().stream().map(this::connection).toList());
	}

	private Stream<FixedAddress> resolve(FixedAddress address) {
		HostAndPort name = FixedAddress.dnsName(address.address());
		if (name == null) {
			return Stream.of(address);
		}
		return this.names
			.computeIfAbsent(address,
					(added) -> new DnsServers(name, added.dataMimeType(), this.loops.get(), this::connected,
							() -> this.dnsListener.accept(added)))
			.servers();
	}

	private Set<String> connected() {
		return all().stream()
			.filter(NodeConnection::isUsable)
			.map((connection) -> connection.node().id())
			.collect(Collectors.toSet());
	}

	private NodeConnection connection(FixedAddress server) {
		return this.connections.computeIfAbsent(server, (added) -> {
			NodeConnection created = this.factory.apply(added);
			created.start();
			return created;
		});
	}

	void remove(LoadBalancingSelector selector) {
		this.servers.remove(selector);
	}

	/** Update the contracts of a {@code dns:} address, and retire unused connections. */
	void resolved(FixedAddress name) {
		reconnect((selector) -> selector.addresses().contains(name));
		Set<FixedAddress> unused = new HashSet<>(this.connections.keySet());
		this.servers.values().forEach((used) -> used.forEach(unused::remove));
		unused.stream().map(this.connections::remove).filter(Objects::nonNull).forEach((removed) -> {
			removed.retire();
			removed.monitor().gone();
		});
	}

	private void reconnect(Predicate<LoadBalancingSelector> affected) {
		this.servers.keySet().stream().filter(affected).toList().forEach(this::connect);
	}

	/** Replace a connection. Return false if it is not one of these connections. */
	boolean replace(NodeConnection ending, Supplier<NodeConnection> successor) {
		if (!this.connections.containsValue(ending)) {
			return false;
		}
		this.connections.replaceAll((address, known) -> (known == ending) ? successor.get() : known);
		reconnect((selector) -> selector.has(ending));
		return true;
	}

	/** Resolve the names of a server soon, because it drains or is lost. */
	void ended(NodeConnection connection) {
		this.names.values().forEach((name) -> name.ended(connection));
	}

	/** Forget all connections, and stop resolving names. */
	void clear() {
		this.connections.clear();
		this.names.values().forEach(DnsServers::close);
		this.names.clear();
	}

}
