package io.rpcnet.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * What the user typed.
 *
 * @param command the command, or an empty text
 * @param words what follows it
 * @param options the values of each option, in their order
 */
record CommandLine(String command, List<String> words, Map<String, List<String>> options) {

	private static final Set<String> COMMANDS = Set.of("top", "check", "describe", "call", "drain", "resume", "weight",
			"bench", "ui");

	private static final Set<String> FLAGS = Set.of("--plain", "--verify-host-names", "--json", "--help");

	private static final Set<String> WITH_VALUE = Set.of("--to", "-c", "--ca", "--certificate", "--key", "--token",
			"--timeout");

	/** Alternative names of options. An alias counts as the option that it maps to. */
	private static final Map<String, String> ALIASES = Map.of("-h", "--help", "--authority", "--ca");

	/** Options that not all commands have, with those that do. */
	private static final Map<String, Set<String>> OWN_FLAGS = Map.of("--wait", Set.of("drain"), "--yes",
			Set.of("bench"), "--allow-unknown", Set.of("call", "bench"), "--raw", Set.of("call"));

	private static final Map<String, Set<String>> OWN_WITH_VALUE = Map.of("-d", Set.of("call", "bench"), "--rate",
			Set.of("bench"), "--seconds", Set.of("bench"), "--port", Set.of("ui"), "--contract-version",
			Set.of("call", "bench"));

	static CommandLine parse(List<String> arguments) {
		List<String> words = new ArrayList<>();
		Map<String, List<String>> options = new HashMap<>();
		int i = 0;
		while (i < arguments.size()) {
			String argument = arguments.get(i++);
			if (argument.equals("--")) {
				words.addAll(arguments.subList(i, arguments.size()));
				break;
			}
			if (!isOption(argument)) {
				words.add(argument);
				continue;
			}
			int end = argument.startsWith("--") ? argument.indexOf('=') : -1;
			String typed = (end < 0) ? argument : argument.substring(0, end);
			String name = ALIASES.getOrDefault(typed, typed);
			String value = "";
			if (WITH_VALUE.contains(name) || OWN_WITH_VALUE.containsKey(name)) {
				if (end < 0 && i == arguments.size()) {
					throw new MisuseException("%s needs a value".formatted(typed));
				}
				value = (end < 0) ? arguments.get(i++) : argument.substring(end + 1);
			}
			else if (end >= 0 || !(FLAGS.contains(name) || OWN_FLAGS.containsKey(name))) {
				throw new MisuseException("unknown option '%s'".formatted(argument));
			}
			options.computeIfAbsent(name, (key) -> new ArrayList<>()).add(value);
		}
		String command = words.isEmpty() ? "" : words.remove(0);
		check(command, options.keySet());
		return new CommandLine(command, List.copyOf(words), options);
	}

	/** Negative numbers are arguments of methods. */
	private static boolean isOption(String argument) {
		return argument.length() > 1 && argument.startsWith("-") && !Character.isDigit(argument.charAt(1));
	}

	private static void check(String command, Set<String> options) {
		if (!command.isEmpty() && !COMMANDS.contains(command)) {
			throw new MisuseException("unknown command '%s'".formatted(command));
		}
		for (String option : options) {
			Set<String> owners = OWN_FLAGS.getOrDefault(option, OWN_WITH_VALUE.get(option));
			if (owners != null && !owners.contains(command)) {
				throw new MisuseException(
						"option %s applies only to '%s'".formatted(option, String.join("' and '", owners)));
			}
		}
	}

	boolean has(String option) {
		return this.options.containsKey(option);
	}

	/**
	 * Return the last value of an option, or null.
	 */
	@Nullable String value(String option) {
		List<String> values = this.options.get(option);
		return (values != null) ? values.get(values.size() - 1) : null;
	}

	/**
	 * Return a whole number from 1.
	 * @param usual the value without the option
	 */
	int number(String option, int usual) {
		String value = value(option);
		if (value == null) {
			return usual;
		}
		if (!value.matches("[1-9][0-9]{0,5}")) {
			throw new MisuseException("%s needs a positive integer, not '%s'".formatted(option, value));
		}
		return Integer.parseInt(value);
	}

	/**
	 * Return the words, or fail if there are not as many as names.
	 */
	List<String> require(String... names) {
		if (this.words.size() != names.length) {
			throw new MisuseException((names.length == 0) ? "unexpected '%s'".formatted(this.words.get(0))
					: "'%s' needs %s".formatted(this.command, String.join(" and ", names)));
		}
		return this.words;
	}

}
