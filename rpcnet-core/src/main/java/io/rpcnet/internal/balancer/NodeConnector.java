package io.rpcnet.internal.balancer;

import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.discovery.FixedAddress;
import io.rpcnet.internal.connection.ClientConnection;

/**
 * Opens the connections of {@link NodeConnections}.
 */
@FunctionalInterface
public interface NodeConnector {

	/**
	 * Open a connection.
	 * @param member the id of a member that gossip has found, or null for other nodes
	 * @param fixed the fixed address, or null for other nodes
	 * @param trusted decides by the names in its certificate whether the node may get the
	 * application's token in SETUP
	 */
	Mono<ClientConnection> connect(String address, @Nullable String member, @Nullable FixedAddress fixed,
			Predicate<List<String>> trusted);

	/** Return what all new connections to members and directors wait for, or null. */
	default @Nullable String obstacle() {
		return null;
	}

}
