package io.rpcnet.internal.cli.session;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.connection.Connection;
import io.rpcnet.internal.cli.connection.Tls;
import io.rpcnet.internal.cli.connection.Trace;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * The cluster that the user means, and how to connect to it.
 *
 * @param addresses nodes that can be queried, the preferred one first
 * @param tls secures connections, or null for plain text
 * @param token the caller's token, or null
 * @param timeout how long to wait for a connection or a response
 * @param development whether these are nodes in development mode on this machine
 * @param trace reports connections and calls
 */
public record Target(List<Address> addresses, @Nullable Tls tls, @Nullable String token, Duration timeout,
		boolean development, Trace trace) {

	public NodeClient connect(Address address) {
		if (address.host().startsWith("dns:")) {
			throw new CallFailedException("UNAVAILABLE",
					"The CLI does not support the prefix of '%s'.".formatted(address.host()),
					"Use '%s' for one of the name's servers. To check all of them, run the command for each IP address."
						.formatted(address.host().replaceFirst("dns:(///)?", "")));
		}
		return new NodeClient(Connection.open(address, this.tls, this.token, this.timeout, this.trace), this.timeout);
	}

	/**
	 * Connect to a member that does not trust another node to forward the user's
	 * certificate.
	 * @param member the member, as another node describes it
	 * @return null if the user has a token, which any node can forward, or if the member
	 * is not at its address
	 * @throws CallFailedException if the member cannot be reached, or denies access
	 */
	public @Nullable NodeClient connectDirectly(Json member) {
		Address address = NodeIds.isAttached(member.text("id")) ? null : Address.parse(member.text("rpcAddress"));
		return (address != null && this.token == null && this.tls != null) ? connectIfMember(address, member) : null;
	}

	/**
	 * Connect to an address, or return null if another node than the member responds.
	 */
	public @Nullable NodeClient connectIfMember(Address address, Json member) {
		NodeClient node = connect(address);
		boolean same = false;
		try {
			// On the user's network, the address may belong to another cluster
			same = node.view("node").at("node").at("id").equals(member.at("id"));
			return same ? node : null;
		}
		finally {
			if (!same) {
				node.close();
			}
		}
	}

	/**
	 * Connect to the first node that can be reached.
	 * @throws CallFailedException if there is none, with the reason of the first
	 */
	public NodeClient connect() {
		return first((address) -> Optional.of(connect(address)))
			.orElseThrow(() -> new UsageException("no node was specified"));
	}

	/**
	 * Try the addresses in their order, until one has a result.
	 * @throws CallFailedException the first failure, if no address has a result
	 */
	public <T> Optional<T> first(Function<Address, Optional<T>> attempt) {
		CallFailedException reason = null;
		for (Address address : this.addresses) {
			try {
				Optional<T> result = attempt.apply(address);
				if (result.isPresent()) {
					return result;
				}
			}
			catch (CallFailedException ex) {
				this.trace.skipped(address, ex);
				reason = (reason != null) ? reason : ex;
			}
		}
		if (reason != null) {
			throw reason;
		}
		return Optional.empty();
	}

}
