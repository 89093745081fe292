package io.rpcnet.internal.cli.terminal;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.CallFailedException;

/**
 * Standard output that fails the command if results are lost, as on a full disk. A
 * {@link PrintStream} hides the cause of each {@link IOException}, so this stream throws
 * one only for a closed pipe, which is not a failure.
 */
public final class StandardOutput extends OutputStream {

	/** Part of the English messages of all operating systems about a closed pipe. */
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
			if (isClosedPipe(String.valueOf(ex.getMessage()))) {
				throw ex;
			}
			throw new CallFailedException("", "The output cannot be written: %s.".formatted(ex.getMessage()),
					"The output is incomplete, but any call that was sent may have been executed.");
		}
	}

	// Java does not expose errno, and the operating system translates its message
	private static boolean isClosedPipe(String message) {
		return message.contains(CLOSED_PIPE) || message.equals(closedPipeMessage());
	}

	private static @Nullable String closedPipeMessage() {
		try {
			Pipe pipe = Pipe.open();
			pipe.source().close();
			try (Pipe.SinkChannel sink = pipe.sink()) {
				sink.write(ByteBuffer.allocate(1));
			}
			return null;
		}
		catch (IOException ex) {
			return ex.getMessage();
		}
	}

}
