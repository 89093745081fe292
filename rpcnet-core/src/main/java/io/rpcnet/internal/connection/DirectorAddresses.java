package io.rpcnet.internal.connection;

import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

import io.rpcnet.internal.net.HostAndPort;

/**
 * The addresses that an attached worker tries in turn. Their names are resolved again for
 * each round. Thread-safe.
 */
final class DirectorAddresses {

	private final List<HostAndPort> configured;

	private List<Address> round = List.of();

	private int next;

	private volatile Object current = "";

	DirectorAddresses(List<HostAndPort> configured) {
		this.configured = configured;
	}

	/** Return the next address. Blocks while it resolves names. */
	synchronized Address next() throws UnknownHostException {
		if (this.next >= this.round.size()) {
			this.round = resolve();
			this.next = 0;
		}
		Address address = this.round.get(this.next++);
		this.current = address.resolved();
		return address;
	}

	private List<Address> resolve() throws UnknownHostException {
		List<Address> found = new ArrayList<>();
		UnknownHostException failure = null;
		for (HostAndPort named : this.configured) {
			try {
				named.resolve().forEach((address) -> found.add(new Address(named.host(), address)));
			}
			catch (UnknownHostException ex) {
				this.current = named;
				failure = ex;
			}
		}
		if (found.isEmpty() && failure != null) {
			throw failure;
		}
		return found;
	}

	/** Return the address or the name that was tried last, for messages. */
	Object current() {
		return this.current;
	}

	/**
	 * One address of a director or of a load balancer.
	 *
	 * @param name the configured host
	 * @param resolved one of its IP addresses, and the port
	 */
	record Address(String name, HostAndPort resolved) {

	}

}
