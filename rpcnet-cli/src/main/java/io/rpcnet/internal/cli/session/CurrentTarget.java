package io.rpcnet.internal.cli.session;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.CallFailedException;

/**
 * The target of a long-running command, while development nodes start and stop. It stays
 * in its initial namespace, and never changes to a configured cluster. Thread-safe.
 */
public final class CurrentTarget {

	private final Target initial;

	private final DevelopmentNodes nodes;

	/** Null if the addresses are fixed. */
	private final @Nullable String namespace;

	public CurrentTarget(Target initial, DevelopmentNodes nodes) {
		this.initial = initial;
		this.nodes = nodes;
		Map<String, List<Address>> running = initial.development() ? nodes.running() : new HashMap<>();
		running.values().removeIf((addresses) -> Collections.disjoint(addresses, initial.addresses()));
		this.namespace = running.keySet().stream().findFirst().orElse(null);
	}

	// Concurrent lookups would mistake each other's file locks for running nodes
	public synchronized Target get() {
		if (this.namespace == null) {
			return this.initial;
		}
		List<Address> addresses = this.nodes.running().get(this.namespace);
		if (addresses == null) {
			throw new CallFailedException("UNAVAILABLE",
					"No node of the namespace '%s' is running in development mode.".formatted(this.namespace),
					"Start a node that has an RPC listener.");
		}
		return new Target(addresses, this.initial.tls(), this.initial.token(), this.initial.timeout(), true,
				this.initial.trace());
	}

}
