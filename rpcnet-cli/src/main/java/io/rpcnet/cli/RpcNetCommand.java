package io.rpcnet.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.schema.InvalidValueException;
import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.StandardOutput;
import io.rpcnet.internal.cli.terminal.Terminal;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * The {@code rpcnet} CLI, which inspects a cluster, calls its services and controls its
 * nodes.
 *
 * @since 0.1.0
 */
public final class RpcNetCommand {

	private static final int FAILED = 1;

	private static final int USAGE_ERROR = 2;

	private final Terminal terminal;

	RpcNetCommand(Terminal terminal) {
		this.terminal = terminal;
	}

	/**
	 * Run the command and exit the JVM with status 0 for success, 1 for failure or no
	 * response, 2 for a usage error, or 3 if {@code check} or {@code why} could not see
	 * all nodes.
	 * @param arguments the command line: see {@code --help}
	 */
	public static void main(String[] arguments) {
		Terminal terminal = new Terminal(System.in,
				stream(new StandardOutput(new FileOutputStream(FileDescriptor.out))),
				stream(new FileOutputStream(FileDescriptor.err)));
		System.exit(new RpcNetCommand(terminal).run(List.of(arguments)));
	}

	/** In UTF-8 wherever it runs, because JSON is. */
	private static PrintStream stream(OutputStream target) {
		return new PrintStream(target, false, StandardCharsets.UTF_8);
	}

	/**
	 * Run the command.
	 * @return the exit status
	 */
	int run(List<String> arguments) {
		try {
			if (!arguments.isEmpty() && arguments.get(0).equals("__complete")) {
				Completion.complete(String.join(" ", arguments.subList(1, arguments.size())))
					.forEach(this.terminal::print);
				return 0;
			}
			CommandLine line = CommandLine.parse(arguments);
			if (line.has("--help") || line.command().equals("help")) {
				this.terminal.show(help(line));
				return 0;
			}
			if (line.has("--version")) {
				printVersion(line);
				return 0;
			}
			return run(new Session(line, this.terminal));
		}
		catch (Terminal.ClosedException ex) {
			return 0;
		}
		catch (UsageException | InvalidValueException ex) {
			String message = String.valueOf(ex.getMessage());
			fail(message + " (see rpcnet --help)", Json.EMPTY.with("message", message), arguments);
			return USAGE_ERROR;
		}
		catch (CallFailedException ex) {
			fail(ex.text(), ex.error(), arguments);
			return FAILED;
		}
	}

	private void fail(String text, Json error, List<String> arguments) {
		this.terminal.report(arguments.contains("--json") ? error.toString() : "rpcnet: " + text);
	}

	private static int run(Session session) {
		switch (session.line().command()) {
			case "top" -> new NodesCommand(session).watch();
			case "ui" -> new UiCommand(session).run();
			case "check" -> {
				return new CheckCommand(session).run().exitStatus();
			}
			case "why" -> {
				return new WhyCommand(session).why().exitStatus();
			}
			case "callers" -> new WhyCommand(session).callers();
			case "policies" -> new PoliciesCommand(session).run();
			case "describe" -> new DescribeCommand(session).run();
			case "call" -> new CallCommand(session).run();
			case "bench" -> {
				return new BenchCommand(session).run() ? 0 : FAILED;
			}
			case "drain", "resume", "weight" -> new ChangeCommand(session).run();
			case "completion" -> session.terminal().show(completionScript(session.line()));
			default -> new NodesCommand(session).run();
		}
		return 0;
	}

	private void printVersion(CommandLine line) {
		if (!line.command().isEmpty()) {
			throw new UsageException(
					"--version takes no command; to choose the version of a contract, use --contract-version");
		}
		// Classes outside a jar have no manifest
		String version = Objects.requireNonNullElse(RpcNetCommand.class.getPackage().getImplementationVersion(),
				"unknown");
		this.terminal.print(line.has("--json") ? Json.EMPTY.with("version", version).toString() : "rpcnet " + version);
	}

	private static String help(CommandLine line) {
		String command = (line.command().equals("help") && !line.words().isEmpty()) ? line.words().get(0)
				: line.command();
		CommandLine.requireCommand(command);
		return resource((command.isEmpty() || command.equals("help")) ? "help.txt" : "help-" + command + ".txt");
	}

	private static String completionScript(CommandLine line) {
		String shell = line.require("a shell: bash or zsh").get(0);
		if (!Completion.SHELLS.contains(shell)) {
			throw new UsageException("completion is available for bash and zsh, not for '%s'".formatted(shell));
		}
		return resource("completion." + shell);
	}

	private static String resource(String name) {
		try (InputStream text = RpcNetCommand.class.getResourceAsStream(name)) {
			return (text != null) ? new String(text.readAllBytes(), StandardCharsets.UTF_8) : "";
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
