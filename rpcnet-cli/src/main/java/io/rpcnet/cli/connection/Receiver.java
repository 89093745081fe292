package io.rpcnet.cli.connection;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * Receives the responses to one call. The thread that reads the connection calls it, so
 * it must not block.
 */
public interface Receiver {

	/**
	 * Take an item.
	 * @throws IOException if the node may not send it
	 */
	default void next(byte[] data) throws IOException {
	}

	/**
	 * Take notice that the node wants more items.
	 */
	default void requested(int items) {
	}

	/**
	 * Take the end, which comes once.
	 * @param failure the reason, or null after success
	 */
	void end(@Nullable CallFailedException failure);

}
