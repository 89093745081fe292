package io.rpcnet.internal.cli.terminal;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The options of the CLI, for parsing and completion.
 */
public enum Option {

	TO(Value.TEXT, "--to"),

	CLUSTER(Value.CLUSTER, "-c"),

	CA(Value.FILE, "--ca --authority"),

	CA_PASSWORD(Value.TEXT, "--ca-password"),

	CERTIFICATE(Value.FILE, "--certificate"),

	KEY(Value.FILE, "--key"),

	KEY_PASSWORD(Value.TEXT, "--key-password"),

	KEY_ALIAS(Value.TEXT, "--key-alias"),

	TOKEN(Value.TEXT, "--token"),

	VERIFY_HOST_NAMES(Value.BOOLEAN, "--verify-host-names"),

	PLAIN(Value.NONE, "--plain"),

	TIMEOUT(Value.TEXT, "--timeout"),

	JSON(Value.NONE, "--json"),

	VERBOSE(Value.NONE, "--verbose -v"),

	HELP(Value.NONE, "--help -h"),

	VERSION(Value.NONE, "--version"),

	DATA(Value.TEXT, "-d", "call", "bench"),

	CONTRACT_VERSION(Value.TEXT, "--contract-version", "call", "bench"),

	NODE(Value.NODE, "--node", "call", "bench"),

	HEADER(Value.TEXT, "--header -H", "call", "bench"),

	ALLOW_UNKNOWN(Value.NONE, "--allow-unknown", "call", "bench"),

	RAW(Value.NONE, "--raw", "call"),

	RATE(Value.TEXT, "--rate", "bench"),

	DURATION(Value.TEXT, "--duration --seconds", "bench"),

	YES(Value.NONE, "--yes", "bench"),

	SKIP_CLIENTS(Value.NONE, "--skip-clients", "check"),

	CALLS(Value.NONE, "--calls", "check"),

	WAIT(Value.NONE, "--wait", "drain"),

	PORT(Value.TEXT, "--port", "ui");

	private final Value value;

	private final List<String> names;

	private final List<String> commands;

	/**
	 * Create an option.
	 * @param names its name and aliases, separated by spaces
	 * @param commands the commands that accept it, or none for all commands
	 */
	Option(Value value, String names, String... commands) {
		this.value = value;
		this.names = List.of(names.split(" "));
		this.commands = List.of(commands);
	}

	/**
	 * Return the option with a name or alias, or null.
	 */
	public static @Nullable Option named(String name) {
		for (Option option : values()) {
			if (option.names.contains(name)) {
				return option;
			}
		}
		return null;
	}

	public Value value() {
		return this.value;
	}

	/**
	 * Return the name, followed by the aliases.
	 */
	public List<String> names() {
		return this.names;
	}

	public List<String> commands() {
		return this.commands;
	}

	public boolean appliesTo(String command) {
		return this.commands.isEmpty() || this.commands.contains(command);
	}

	/**
	 * The kind of value that an option takes.
	 */
	public enum Value {

		NONE,

		/** Either none, which means true, or one after an equals sign. */
		BOOLEAN,

		TEXT, FILE, CLUSTER, NODE

	}

}
