package io.rpcnet.internal.cli.terminal;

/**
 * The user has typed something wrong. The message says what is right.
 */
public final class MisuseException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String message;

	public MisuseException(String message) {
		this.message = message;
	}

	@Override
	public String getMessage() {
		return this.message;
	}

}
