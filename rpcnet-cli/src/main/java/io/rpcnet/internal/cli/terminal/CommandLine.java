package io.rpcnet.internal.cli.terminal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The parsed command line.
 *
 * @param command the command, or an empty string
 * @param words the arguments after the command that are not options
 * @param options the values of each option, in their order. An alias counts as the option
 * that it stands for
 */
public record CommandLine(String command, List<String> words, Map<String, List<String>> options) {

	public static final List<String> COMMANDS = List.of("top", "ui", "check", "why", "callers", "policies", "describe",
			"call", "drain", "resume", "weight", "bench", "completion", "help");

	public static CommandLine parse(List<String> arguments) {
		CommandLine line = read(arguments);
		requireCommand(line.command);
		for (Option option : Option.values()) {
			if (!option.appliesTo(line.command) && line.has(option.names().get(0))) {
				throw new UsageException("option %s applies only to '%s'".formatted(String.join(" or ", option.names()),
						String.join("' and '", option.commands())));
			}
		}
		return line;
	}

	/**
	 * Parse a line that may be incomplete, so its options need not fit its command.
	 */
	public static CommandLine read(List<String> arguments) {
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
			Option option = Option.named(typed);
			if (option == null) {
				throw new UsageException("unknown option '%s'".formatted(typed));
			}
			String value = "";
			if (option.value() == Option.Value.BOOLEAN) {
				value = (end < 0) ? "true" : requireBoolean(typed, argument.substring(end + 1));
			}
			else if (option.value() != Option.Value.NONE) {
				if (end < 0 && i == arguments.size()) {
					throw new UsageException("%s needs a value".formatted(typed));
				}
				value = (end < 0) ? arguments.get(i++) : argument.substring(end + 1);
			}
			else if (end >= 0) {
				throw new UsageException("%s takes no value".formatted(typed));
			}
			options.computeIfAbsent(option.names().get(0), (key) -> new ArrayList<>()).add(value);
		}
		String command = words.isEmpty() ? "" : words.remove(0);
		return new CommandLine(command, List.copyOf(words), options);
	}

	private static String requireBoolean(String option, String value) {
		if (!value.equals("true") && !value.equals("false")) {
			throw new UsageException("%s must be true or false, not '%s'".formatted(option, value));
		}
		return value;
	}

	/** Negative numbers are arguments of methods. */
	private static boolean isOption(String argument) {
		return argument.length() > 1 && argument.startsWith("-") && !Character.isDigit(argument.charAt(1));
	}

	public static void requireCommand(String command) {
		if (!command.isEmpty() && !COMMANDS.contains(command)) {
			throw new UsageException("unknown command '%s'".formatted(command));
		}
	}

	public List<String> values(String option) {
		return this.options.getOrDefault(option, List.of());
	}

	/**
	 * Return a duration, such as {@code 500ms}. A number without a unit means seconds.
	 * @param usual the value without the option
	 */
	public Duration duration(String option, Duration usual) {
		String value = value(option);
		return (value != null) ? Durations.parse(option, value) : usual;
	}

	public boolean has(String option) {
		return this.options.containsKey(option);
	}

	/**
	 * Return the last value of an option, or null.
	 */
	public @Nullable String value(String option) {
		List<String> values = this.options.get(option);
		return (values != null) ? values.get(values.size() - 1) : null;
	}

	/**
	 * Return a whole number from 1.
	 * @param usual the value without the option
	 */
	public int number(String option, int usual) {
		String value = value(option);
		if (value == null) {
			return usual;
		}
		if (!value.matches("[1-9][0-9]{0,5}")) {
			throw new UsageException("%s needs a positive integer, not '%s'".formatted(option, value));
		}
		return Integer.parseInt(value);
	}

	/**
	 * Return the words, or fail if there are not as many as names.
	 */
	public List<String> require(String... names) {
		if (this.words.size() != names.length) {
			throw new UsageException((names.length == 0) ? "unexpected '%s'".formatted(this.words.get(0))
					: "'%s' needs %s".formatted(this.command, String.join(" and ", names)));
		}
		return this.words;
	}

}
