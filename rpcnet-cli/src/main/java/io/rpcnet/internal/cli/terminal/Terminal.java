package io.rpcnet.internal.cli.terminal;

import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.Printable;

/**
 * Where the command reads and writes. Results go to standard output, everything else to
 * standard error.
 *
 * @param in standard input
 * @param out standard output
 * @param err standard error
 */
public record Terminal(InputStream in, PrintStream out, PrintStream err) {

	/**
	 * Print a line of the result.
	 * @throws ClosedException if the reader has closed the pipe, as after {@code | head}
	 */
	public void print(String line) {
		write((Printable.text(line) + System.lineSeparator()).getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Print a value: a string without quotes if it fits on a line, anything else as JSON.
	 */
	public void print(Json value, boolean json) {
		boolean plain = !json && value instanceof Json.Text && Printable.isPrintable(value.text());
		print(plain ? value.text() : value.toString());
	}

	/**
	 * Write bytes of the result unchanged.
	 * @throws ClosedException if the reader has closed the pipe
	 */
	public void write(byte[] bytes) {
		this.out.write(bytes, 0, bytes.length);
		// Also flushes, so that each item of a stream is seen at once
		if (this.out.checkError()) {
			throw new ClosedException();
		}
	}

	public void print(Table table) {
		table.lines().forEach(this::print);
	}

	/**
	 * Print lines of a result whose exit status matters even if they are not read.
	 */
	public void printIfOpen(List<String> lines) {
		try {
			lines.forEach(this::print);
		}
		catch (ClosedException ex) {
			// The exit status still reports the outcome
		}
	}

	/**
	 * Print one of the CLI's own texts without escaping.
	 */
	public void show(String text) {
		this.out.print(text);
		this.out.flush();
	}

	/**
	 * Remove what was printed before.
	 */
	public void clear() {
		show("\033[H\033[2J");
	}

	/**
	 * Print a message to standard error.
	 */
	public void report(String message) {
		this.err.println(Printable.text(message));
		this.err.flush();
	}

	/**
	 * Print a warning.
	 * @param format the message, as for {@link String#format}
	 */
	public void warn(String format, Object... values) {
		report("! " + format.formatted(values));
	}

	/**
	 * Wait before the next output.
	 * @throws ClosedException if the thread is interrupted
	 */
	public void pause(Duration time) {
		try {
			Thread.sleep(time.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new ClosedException();
		}
	}

	/**
	 * The output is no longer read.
	 */
	public static final class ClosedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

	}

}
