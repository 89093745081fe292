package io.rpcnet.internal.cli.terminal;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;

import io.rpcnet.internal.cli.connection.CallFailedException;

/**
 * Standard output that fails the command if results are lost, as on a full disk. A
 * {@link PrintStream} hides the cause of each {@link IOException}, so this stream throws
 * one only for a closed pipe, which is not a failure.
 */
public final class StandardOutput extends OutputStream {

	/**
	 * Part of the English messages of all operating systems about a closed pipe. Java
	 * does not expose errno, so the launcher turns translations off.
	 */
	private static final String CLOSED_PIPE = "pipe";

	private final OutputStream target;

	public StandardOutput(OutputStream target) {
		this.target = target;
	}

	@Override
	public void write(int value) throws IOException {
		write(new byte[] { (byte) value }, 0, 1);
	}

	@Override
	public void write(byte[] bytes, int offset, int length) throws IOException {
		try {
			this.target.write(bytes, offset, length);
		}
		catch (IOException ex) {
			if (String.valueOf(ex.getMessage()).contains(CLOSED_PIPE)) {
				throw ex;
			}
			throw new CallFailedException("", "The output cannot be written: %s.".formatted(ex.getMessage()),
					"The output is incomplete, but any call that was sent may have been executed.");
		}
	}

}
