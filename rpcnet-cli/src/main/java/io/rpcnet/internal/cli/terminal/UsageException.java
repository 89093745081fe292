package io.rpcnet.internal.cli.terminal;

/**
 * The user has typed something wrong. The message says what is right.
 */
public final class UsageException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public UsageException(String message) {
		super(message);
	}

}
