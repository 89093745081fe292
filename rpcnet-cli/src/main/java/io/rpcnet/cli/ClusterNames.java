package io.rpcnet.cli;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

import io.rpcnet.internal.cli.call.Catalog;
import io.rpcnet.internal.cli.call.NamedNode;
import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.connection.Trace;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.session.NodeClient;
import io.rpcnet.internal.cli.session.Target;
import io.rpcnet.internal.cli.session.TargetFinder;
import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.Terminal;

/**
 * Looks up the names of clusters, nodes, contracts and methods for shell completion.
 */
final class ClusterNames {

	/** The shell is blocked until completion ends. */
	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final CommandLine line;

	private final TargetFinder finder;

	ClusterNames(CommandLine line) {
		PrintStream discarded = new PrintStream(OutputStream.nullOutputStream());
		this.line = line;
		this.finder = TargetFinder.of(line, new Terminal(InputStream.nullInputStream(), discarded, discarded));
	}

	Set<String> clusters() {
		return this.finder.clusters();
	}

	/**
	 * Return the label of each node, or its id if the label is ambiguous or needs quotes.
	 */
	Set<String> nodes() {
		return collect((node) -> {
			List<Json> members = NamedNode.members(node);
			List<String> labels = members.stream().map((member) -> member.text("label")).toList();
			return members.stream().map((member) -> name(member, labels)).toList();
		});
	}

	private static String name(Json member, List<String> labels) {
		String label = member.text("label");
		return (Collections.frequency(labels, label) == 1 && Completion.isSafe(label)) ? label : member.text("id");
	}

	/**
	 * Return the names of contracts, and the routes of a contract that has been typed.
	 * @param prefix the incomplete name
	 * @param suffix appended to the name of each contract
	 */
	Set<String> routes(String prefix, String suffix) {
		return collect((node) -> {
			Catalog catalog = Catalog.all(node);
			Set<String> contracts = new TreeSet<>(Catalog.names(catalog.contracts()));
			contracts.addAll(catalog.forwarded());
			List<String> names = new ArrayList<>();
			for (String contract : contracts) {
				if (prefix.startsWith(contract + ".")) {
					Catalog.names(Catalog.of(node, contract).methods())
						.forEach((method) -> names.add(contract + "." + method));
				}
				else if (!prefix.isEmpty() || !Catalog.isBuiltIn(contract)) {
					names.add(contract + suffix);
				}
			}
			return names;
		});
	}

	/** Query the nodes one after the other, until the time is up. */
	private Set<String> collect(Function<NodeClient, List<String>> query) {
		Target found = this.finder.find();
		Duration timeout = this.line.duration("--timeout", TIMEOUT);
		Target target = new Target(found.addresses(), found.tls(), found.token(), timeout, found.development(),
				Trace.OFF);
		long deadline = System.nanoTime() + timeout.multipliedBy(2).toNanos();
		Set<String> names = new TreeSet<>();
		for (Address address : target.addresses()) {
			try (NodeClient node = target.connect(address)) {
				names.addAll(query.apply(node));
			}
			catch (CallFailedException ex) {
				// The other nodes may have the same names
			}
			if (System.nanoTime() - deadline > 0) {
				break;
			}
		}
		return names;
	}

}
