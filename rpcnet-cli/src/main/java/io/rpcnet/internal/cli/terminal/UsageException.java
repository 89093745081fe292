package io.rpcnet.internal.cli.terminal;

/**
 * The command line is invalid. The message states the correct usage.
 */
public final class UsageException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public UsageException(String message) {
		super(message);
	}

}
