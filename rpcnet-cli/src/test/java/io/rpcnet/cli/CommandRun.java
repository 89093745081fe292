package io.rpcnet.cli;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import io.rpcnet.internal.cli.terminal.Terminal;

/**
 * A run of the command inside the test.
 *
 * @param status the exit status
 * @param out what it wrote to standard output
 * @param err what it wrote to standard error
 */
public record CommandRun(int status, String out, String err) {

	static CommandRun of(String... arguments) {
		return withInput("", arguments);
	}

	/** Return a terminal without input, which writes everything to one stream. */
	public static Terminal terminal(OutputStream output) {
		PrintStream stream = new PrintStream(output, false, StandardCharsets.UTF_8);
		return new Terminal(InputStream.nullInputStream(), stream, stream);
	}

	static CommandRun withInput(String input, String... arguments) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		Terminal terminal = new Terminal(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
				new PrintStream(out, false, StandardCharsets.UTF_8),
				new PrintStream(err, false, StandardCharsets.UTF_8));
		int status = new RpcNetCommand(terminal).run(List.of(arguments));
		return new CommandRun(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
	}

}
