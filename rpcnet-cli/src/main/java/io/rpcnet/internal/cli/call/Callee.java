package io.rpcnet.internal.cli.call;

import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.connection.CallOptions;
import io.rpcnet.internal.cli.connection.Connection;
import io.rpcnet.internal.cli.connection.RequestMetadata;
import io.rpcnet.internal.cli.connection.Trace;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.session.NodeClient;
import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.session.Target;
import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * A method, and a connected node that accepts calls to it.
 *
 * @param node the node
 * @param method the method
 * @param options the optional metadata of calls
 */
public record Callee(NodeClient node, Method method, CallOptions options) implements AutoCloseable {

	/**
	 * Find the method that the first word of the command line names.
	 */
	public static Callee find(Session session) {
		CommandLine line = session.line();
		if (line.words().isEmpty()) {
			throw new UsageException("'%s' needs a method in the form contract.method".formatted(line.command()));
		}
		Map<String, String> entries = HeaderOption.parse(session);
		CalleeFinder finder = new CalleeFinder(line.words().get(0), line.number("--contract-version", 0));
		Target target = session.target();
		String name = line.value("--node");
		Callee found = (name != null) ? finder.on(NamedNode.connect(target, name), target) : finder.among(target);
		// The calls of a benchmark must not share an id
		String requestId = (target.trace().isEnabled() && line.command().equals("call"))
				? HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()) : null;
		Callee callee = new Callee(found.node, found.method,
				new CallOptions(entries, found.options.identity(), requestId));
		if (target.trace().isEnabled()) {
			callee.describeTo(target.trace());
		}
		return callee;
	}

	/**
	 * Find a method on the nodes of a cluster.
	 * @param route the contract and the method
	 * @param version the version of the contract, or 0 for the newest
	 */
	public static Callee find(Target target, String route, int version) {
		return new CalleeFinder(route, version).among(target);
	}

	private void describeTo(Trace trace) {
		trace.log("Node: %s%s", describeNode(),
				(this.options.identity() != null) ? ", which forwards to " + this.options.identity() : "");
		trace.log("Route: %s, %s, %s", this.method.route(),
				(this.method.version() > 0) ? "version " + this.method.version() : "newest version",
				this.method.interaction());
		if (!this.options.entries().isEmpty()) {
			trace.log("Metadata: %s", String.join(", ", this.options.entries().keySet()));
		}
		if (this.options.requestId() != null) {
			trace.log("Request id: %s", this.options.requestId());
		}
	}

	private String describeNode() {
		Address address = this.node.connection().address();
		try {
			Json self = this.node.view("node").at("node");
			return "%s (%s) at %s".formatted(self.text("label"), self.text("role"), address);
		}
		catch (CallFailedException ex) {
			// The label needs the 'rpcnet:read' permission, but the call does not
			return address.toString();
		}
	}

	/**
	 * Return whether the node is draining, and therefore rejects calls to the method.
	 */
	public boolean isDraining() {
		return this.node.connection().isDraining() && !Catalog.isBuiltIn(this.method.route());
	}

	/** Return how ready the node is for calls to the method. */
	int readiness() {
		return Catalog.isBuiltIn(this.method.route()) ? Connection.READY : this.node.connection().readiness();
	}

	/**
	 * Return the metadata of a call.
	 * @param timeout the time limit, or null for none
	 */
	public byte[] metadata(@Nullable Duration timeout) {
		return RequestMetadata.ofRequest(this.method.route(), this.method.version(), timeout, this.method.idempotent(),
				this.method.parameters()
					.stream()
					.map(Method.Parameter::name)
					.filter((name) -> !name.isEmpty())
					.toList(),
				this.options);
	}

	@Override
	public void close() {
		this.node.close();
	}

}
