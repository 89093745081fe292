package io.rpcnet.deploy.support;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Runs the scripts for operators, and whatever else a shell would.
 */
public final class Script {

	public static final Path DIRECTORY = Path.of("../../deploy/bin").toAbsolutePath().normalize();

	private static final Set<String> WITHOUT_CURL = Set.of("dev-token", "make-certificates");

	private Script() {
	}

	/**
	 * Return commands that a page of the guide shows.
	 * @param file the name of the example
	 * @param tag the tag of the commands in it
	 */
	public static String ofGuide(String file, String tag) throws IOException {
		return Pattern.compile("(?s)# tag::%s\\[]\n(.*?)# end::".formatted(tag))
			.matcher(Files.readString(Path.of("../../src-docs/src/docs/examples", file)))
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
	}

	public static Result run(String script, String... arguments) throws Exception {
		return run(Map.of(), script, arguments);
	}

	public static Result run(Map<String, String> environment, String script, String... arguments) throws Exception {
		return result(start(environment, script, arguments));
	}

	/**
	 * Start a script.
	 * @param environment what it has beside the environment of the test
	 * @param script its name in {@link #DIRECTORY}, or an absolute path
	 * @param arguments its arguments
	 * @return the process
	 */
	public static Process start(Map<String, String> environment, String script, String... arguments)
			throws IOException {
		// The default build needs a JDK alone
		assumeThat(WITHOUT_CURL.contains(script) || Path.of(script).isAbsolute() || Programs.isInstalled("curl"))
			.as("curl is installed")
			.isTrue();
		List<String> command = new ArrayList<>(List.of(DIRECTORY.resolve(script).toString()));
		command.addAll(List.of(arguments));
		ProcessBuilder builder = new ProcessBuilder(command);
		builder.environment().putAll(environment);
		return builder.start();
	}

	/**
	 * Run commands that call single functions of a script.
	 * @param script its name in {@link #DIRECTORY}
	 * @param functions the functions to define, each of which ends at the start of a line
	 * @param commands the commands
	 * @param argument the value of {@code $1}
	 * @return what the commands did
	 */
	public static Result runFunctions(String script, List<String> functions, String commands, String argument)
			throws Exception {
		String source = Files.readString(DIRECTORY.resolve(script));
		StringBuilder program = new StringBuilder();
		for (String function : functions) {
			Pattern definition = Pattern.compile("(?ms)^%s\\(\\) .*?^[})]\n".formatted(function));
			program.append(definition.matcher(source).results().findFirst().orElseThrow().group());
		}
		ProcessBuilder shell = new ProcessBuilder("sh", "-c", program + commands, script, argument);
		shell.environment().put("LC_ALL", "C");
		return result(shell.start());
	}

	public static Result result(Process process) throws Exception {
		String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
		return new Result(process.waitFor(), out, err);
	}

	/**
	 * What a script did.
	 *
	 * @param status its exit status
	 * @param out its standard output
	 * @param err its standard error
	 */
	public record Result(int status, String out, String err) {
	}

}
