package io.rpcnet.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A command that measures. What goes wrong with one contender is told, counts as a
 * problem, and does not end the run of the others.
 */
public abstract class Tool {

	private static final StealTime steal = new StealTime();

	private static double cpuPercentAtStart;

	private final String name;

	private int problems;

	public Tool(String name) {
		this.name = name;
	}

	/**
	 * Run a command, and end the JVM: with status 0, with 1 when there was a problem,
	 * with 2 when the arguments are wrong.
	 * @param name the command
	 * @param arguments its arguments
	 * @param parser makes the tool of the arguments
	 * @throws Exception if it cannot be run
	 */
	protected static void run(String name, String[] arguments, Parser parser) throws Exception {
		Tool tool;
		try {
			tool = parser.parse(arguments);
		}
		catch (IllegalArgumentException ex) {
			System.err.printf("%s: %s (--help explains)%n", name, ex.getMessage());
			System.exit(2);
			return;
		}
		cpuPercentAtStart = Surroundings.measureCpuPercent();
		if (cpuPercentAtStart > Validity.MAX_CPU_PERCENT) {
			tool.warn(format("CPU use is %.0f%% before the run; results can only be published from an idle machine",
					cpuPercentAtStart));
		}
		Certificates certificates = Certificates.make(Files.createTempDirectory("rpcnet-benchmarks"));
		Runtime.getRuntime().addShutdownHook(new Thread(() -> tool.delete(certificates)));
		tool.measure(certificates);
		double stolen = steal.percent().orElse(0);
		if (stolen > Validity.MAX_STEAL_PERCENT) {
			tool.warn(format("other virtual machines took %.0f%% of the CPU time; repeat the run later", stolen));
		}
		if (tool.problems > 0) {
			tool.warn("%d problems, named above".formatted(tool.problems));
		}
		System.exit((tool.problems == 0) ? 0 : 1);
	}

	private void delete(Certificates certificates) {
		try {
			certificates.delete();
		}
		catch (IOException ex) {
			warn("could not delete " + certificates.directory());
		}
	}

	/**
	 * Measure, print a table and write the figures.
	 * @param certificates the certificates of all servers and clients
	 * @throws Exception if that is not possible
	 */
	protected abstract void measure(Certificates certificates) throws Exception;

	protected final void warn(String message) {
		System.err.println(this.name + ": " + message);
	}

	/**
	 * Try something that may fail without ending the run.
	 * @param what what it is, for the message
	 * @param step what to try
	 * @return whether it succeeded
	 */
	protected final boolean attempt(String what, Step step) {
		try {
			step.run();
			return true;
		}
		catch (Exception ex) {
			problem("%s fails: %s".formatted(what, ex.getMessage()));
			return false;
		}
	}

	/**
	 * Report something that makes the exit status 1.
	 * @param message what is wrong
	 */
	protected final void problem(String message) {
		this.problems++;
		warn(message);
	}

	protected static void write(Object results, Path json) throws IOException {
		Path file = json.toAbsolutePath();
		JsonMapper mapper = JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
		ObjectNode root = mapper.valueToTree(results);
		ObjectNode machine = root.withObjectProperty("machine").put("cpuPercentAtStart", cpuPercentAtStart);
		steal.percent().ifPresent((percent) -> machine.put("stealPercent", percent));
		Path directory = file.getParent();
		if (directory != null && Files.notExists(directory)) {
			Files.createDirectories(directory);
		}
		Files.writeString(file, mapper.writeValueAsString(root));
		System.out.println("Written to " + file);
	}

	public static String format(String format, Object... values) {
		return String.format(Locale.ROOT, format, values);
	}

	/**
	 * Makes a tool of its arguments.
	 */
	public interface Parser {

		Tool parse(String[] arguments);

	}

	/**
	 * Something that may fail.
	 */
	public interface Step {

		void run() throws Exception;

	}

}
