package io.rpcnet.cli;

import java.time.Duration;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cli.connection.Address;
import io.rpcnet.cli.connection.CallFailedException;
import io.rpcnet.cli.connection.RequestMetadata;

/**
 * A method, and a connected node that can be called for it.
 *
 * @param node the node
 * @param method the method
 */
record Callee(Node node, Method method) implements AutoCloseable {

	/**
	 * Look for a method where the command line says.
	 * @param route the contract and the method
	 */
	static Callee find(Session session, String route) {
		return find(session.target(), route, session.contractVersion());
	}

	/**
	 * Look for a method on the nodes of a cluster.
	 * @param route the contract and the method
	 * @param version the version of the contract, or 0 for the newest
	 */
	static Callee find(Target target, String route, int version) {
		int end = route.lastIndexOf('.');
		if (end <= 0 || end == route.length() - 1) {
			throw new MisuseException("'%s' is not a valid method name; expected contract.method".formatted(route));
		}
		String contract = route.substring(0, end);
		CallFailedException reason = null;
		for (Address address : target.addresses()) {
			try {
				Node node = target.connect(address);
				Method method = find(node, contract, route, version);
				if (method != null) {
					return new Callee(node, method);
				}
				node.close();
			}
			catch (CallFailedException ex) {
				reason = (reason != null) ? reason : ex;
			}
		}
		throw (reason != null) ? reason : new CallFailedException("UNIMPLEMENTED",
				"None of the queried nodes has %sthe contract '%s'."
					.formatted((version > 0) ? "version %d of ".formatted(version) : "", contract),
				"Run 'rpcnet describe' to list the contracts. A director has only its own, and those in 'rpcnet.director.forward'.");
	}

	/** Return null if the node does not have the contract. */
	private static @Nullable Method find(Node node, String contract, String route, int version) {
		Catalog catalog;
		try {
			catalog = Catalog.of(node, contract).ofVersion(version);
		}
		catch (CallFailedException ex) {
			if (ex.isUnimplemented() || ex.isRefused()) {
				// The method may be open all the same
				return Method.unknown(route, version);
			}
			throw ex;
		}
		Method method = catalog.method(route);
		if (method == null && !catalog.contracts().isEmpty()) {
			throw new MisuseException("there is no method '%s'; %s has %s".formatted(route, contract,
					String.join(", ", new TreeSet<>(Catalog.names(catalog.methods())))));
		}
		return (method == null && catalog.forwarded().contains(contract)) ? Method.unknown(route, version) : method;
	}

	/**
	 * Return the metadata of a call.
	 * @param timeout the time limit, or null for none
	 */
	byte[] metadata(@Nullable Duration timeout) {
		return RequestMetadata.ofRequest(this.method.route(), this.method.version(), timeout, this.method.idempotent());
	}

	@Override
	public void close() {
		this.node.close();
	}

}
