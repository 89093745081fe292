package io.rpcnet.internal.connection;

import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

import io.rpcnet.internal.net.HostAndPort;

/**
 * The addresses that an attached worker tries in turn. Their names are resolved again for
 * each round. Thread-safe.
 */
final class DirectorAddresses {

	private final List<HostAndPort> configured;

	private final Queue<Address> round = new ArrayDeque<>();

	private volatile Object current = "";

	DirectorAddresses(List<HostAndPort> configured) {
		this.configured = configured;
	}

	/** Return the next address. Blocks while it resolves names. */
	synchronized Address next() throws UnknownHostException {
		if (this.round.isEmpty()) {
			resolve();
		}
		Address address = this.round.remove();
		this.current = address.resolved();
		return address;
	}

	private void resolve() throws UnknownHostException {
		UnknownHostException failure = null;
		for (HostAndPort named : this.configured) {
			try {
				named.resolve().forEach((address) -> this.round.add(new Address(named.host(), address)));
			}
			catch (UnknownHostException ex) {
				this.current = named;
				failure = ex;
			}
		}
		if (this.round.isEmpty() && failure != null) {
			throw failure;
		}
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
