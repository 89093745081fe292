package io.rpcnet.internal.cli.session;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.connection.Trace;
import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.Terminal;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Determines the cluster to connect to: from options, from the clusters file, or else
 * from the nodes that run in development mode.
 */
public final class TargetFinder {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	/** The cluster without {@code -c}, unless nodes run in development mode. */
	private static final String USUAL = "default";

	private final CommandLine line;

	private final DevelopmentNodes development;

	private final ClustersFile file;

	private final Terminal terminal;

	private final String name;

	/**
	 * Create a finder.
	 * @param terminal receives warnings, and the output of {@code -v}
	 */
	TargetFinder(CommandLine line, DevelopmentNodes development, ClustersFile file, Terminal terminal) {
		this.line = line;
		this.development = development;
		this.file = file;
		this.terminal = terminal;
		String named = line.value("-c");
		boolean usual = file.clusters().contains(USUAL) && development.running().isEmpty();
		this.name = (named != null) ? named : usual ? USUAL : "";
	}

	public static TargetFinder of(CommandLine line, Terminal terminal) {
		Homes homes = Homes.ofThisUser();
		return new TargetFinder(line, DevelopmentNodes.ofThisUser(homes, line.value("-c")), ClustersFile.in(homes),
				terminal);
	}

	public Target find() {
		if (!this.file.keys().isEmpty()) {
			new ClustersFileValidator(this.file, this.name, (warning) -> this.terminal.warn("%s", warning)).validate();
		}
		List<Address> specified = specified();
		List<Address> addresses = specified.isEmpty() ? running() : specified;
		ConnectionSettings settings = new ConnectionSettings(this.line, this.file, this.name);
		warnAboutFileNames();
		boolean plain = settings.isEnabled("plain");
		String token = settings.token();
		if (plain && token != null) {
			throw new UsageException("a token is never sent in plain text: remove --plain or the token");
		}
		if (plain && settings.isEnabled("verify-host-names")) {
			this.terminal.warn("Host names are not verified, because 'plain' disables TLS.");
		}
		if (!this.name.isEmpty() && this.file.keys().stream().noneMatch((key) -> key.startsWith(this.name + "."))
				&& !this.development.running().containsKey(this.name)) {
			this.terminal.warn("There is no cluster '%s' in %s, so only the options apply.", this.name, this.file);
		}
		return new Target(addresses, plain ? null : settings.tls(this.development, specified), token,
				this.line.duration("--timeout", TIMEOUT), !this.line.has("--to") && configuredAddresses().isEmpty(),
				this.line.has("--verbose") ? new Trace(this.terminal::report) : Trace.OFF);
	}

	private void warnAboutFileNames() {
		for (String option : List.of("--token", "--key-password", "--ca-password")) {
			String value = this.line.value(option);
			// The value may be the secret after all, so it is never printed
			if (value != null && !value.startsWith("@") && new File(value).isFile()) {
				this.terminal.warn("The value of %s is the name of a file. To read that file, write '%s @FILE'.",
						option, option);
			}
		}
	}

	/**
	 * Return the values that {@code -c} accepts.
	 */
	public Set<String> clusters() {
		Set<String> names = new TreeSet<>(this.development.running().keySet());
		names.addAll(this.file.clusters());
		return names;
	}

	private String configuredAddresses() {
		return this.file.value(this.name, "to");
	}

	private List<Address> specified() {
		String named = this.line.has("--to") ? String.join(",", this.line.values("--to")) : configuredAddresses();
		List<Address> addresses = new ArrayList<>();
		for (String text : named.split(",")) {
			if (!text.isBlank()) {
				Address address = Address.parse(text.strip());
				if (address == null) {
					throw new UsageException("'%s' is not a valid address; expected host:port".formatted(text.strip()));
				}
				addresses.add(address);
			}
		}
		return addresses;
	}

	/**
	 * Return the nodes in development mode, of one namespace.
	 */
	private List<Address> running() {
		Map<String, List<Address>> running = this.development.running();
		if (this.name.isEmpty() && running.size() == 1) {
			return running.values().iterator().next();
		}
		List<Address> chosen = running.get(this.name);
		if (chosen != null) {
			return chosen;
		}
		Set<String> names = clusters();
		if (!this.name.isEmpty()) {
			throw new UsageException("there is no cluster '%s' in %s, and no such namespace in %s%s".formatted(
					this.name, this.file, this.development.location(),
					names.isEmpty() ? "" : "; available clusters: " + String.join(", ", names)));
		}
		if (!running.isEmpty()) {
			throw new UsageException(
					"several clusters are running locally; choose one with -c: " + String.join(", ", running.keySet()));
		}
		throw new CallFailedException("UNAVAILABLE",
				"No running development node of this version was found in %s.".formatted(this.development.location()),
				"Specify a node with --to host:port, or a cluster from %s with -c.".formatted(this.file));
	}

}
