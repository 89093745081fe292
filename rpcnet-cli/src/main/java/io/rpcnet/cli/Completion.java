package io.rpcnet.cli;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.Option;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Completes a command line for the scripts of {@code rpcnet completion}, which run the
 * hidden {@code __complete} command.
 */
final class Completion {

	static final List<String> SHELLS = List.of("bash", "zsh");

	/** Tells the script to complete file names. */
	private static final String FILES = ":files";

	/** Names from the network are offered only if no shell would interpret them. */
	private static final Pattern SAFE = Pattern.compile("[\\p{L}\\p{N}_./@+-]+");

	private static final Pattern WORD = Pattern.compile("(?:[^\\s'\"\\\\]++|\\\\.?|'[^']*+'?|\"[^\"]*+\"?)++");

	private static final Pattern QUOTED = Pattern.compile("\\\\(.?)|'([^']*)'?|\"([^\"]*)\"?");

	private Completion() {
	}

	/**
	 * Return the candidates for the last word. For {@code --option=value}, they omit the
	 * option.
	 * @param text the command line up to the cursor, with the name of the program
	 */
	static List<String> complete(String text) {
		// The marker keeps the last word even if it is empty
		List<String> words = new ArrayList<>(WORD.matcher(text + "_")
			.results()
			.map((word) -> QUOTED.matcher(word.group()).replaceAll("$1$2$3"))
			.toList());
		String last = words.remove(words.size() - 1);
		String prefix = last.substring(0, last.length() - 1);
		int equals = prefix.startsWith("--") ? prefix.indexOf('=') : -1;
		if (equals > 0) {
			words.add(prefix.substring(0, equals));
		}
		try {
			return words.isEmpty() ? List.of() : complete(words.subList(1, words.size()), prefix.substring(equals + 1));
		}
		catch (UsageException | CallFailedException ex) {
			// An error message would garble the line that the user is editing
			return List.of();
		}
	}

	private static List<String> complete(List<String> before, String prefix) {
		Option option = before.isEmpty() ? null : Option.named(before.get(before.size() - 1));
		Option.Value value = (option != null) ? option.value() : Option.Value.NONE;
		CommandLine line = CommandLine
			.read((value != Option.Value.NONE) ? before.subList(0, before.size() - 1) : before);
		return switch (value) {
			case FILE -> List.of(FILES);
			case TEXT -> List.of();
			case CLUSTER -> matching(new ClusterNames(line).clusters(), prefix);
			case NODE -> matching(new ClusterNames(line).nodes(), prefix);
			case NONE, BOOLEAN ->
				matching(prefix.startsWith("-") ? options(line.command()) : arguments(line, prefix), prefix);
		};
	}

	private static List<String> options(String command) {
		return Stream.of(Option.values())
			.filter((option) -> option.appliesTo(command))
			.flatMap((option) -> option.names().stream())
			.toList();
	}

	private static Collection<String> arguments(CommandLine line, String prefix) {
		if (!line.words().isEmpty()) {
			return List.of();
		}
		return switch (line.command()) {
			case "", "help" -> CommandLine.COMMANDS;
			case "completion" -> SHELLS;
			case "call", "bench" -> new ClusterNames(line).routes(prefix, ".");
			case "describe", "callers", "policies" -> new ClusterNames(line).routes(prefix, "");
			case "drain", "resume", "weight" -> new ClusterNames(line).nodes();
			default -> List.of();
		};
	}

	private static List<String> matching(Collection<String> candidates, String prefix) {
		return candidates.stream().filter((name) -> name.startsWith(prefix) && isSafe(name)).sorted().toList();
	}

	static boolean isSafe(String name) {
		return SAFE.matcher(name).matches();
	}

}
