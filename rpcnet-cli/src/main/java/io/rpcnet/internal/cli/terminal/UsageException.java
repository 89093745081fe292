package io.rpcnet.internal.cli.terminal;

/**
 * The user has typed something wrong. The message says what is right.
 */
public final class UsageException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String message;

	public UsageException(String message) {
		this.message = message;
	}

	@Override
	public String getMessage() {
		return this.message;
	}

}
