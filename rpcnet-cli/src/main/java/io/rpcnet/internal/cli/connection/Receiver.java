package io.rpcnet.internal.cli.connection;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * Receives the responses to one call. The thread that reads the connection calls it, so
 * it must not block.
 */
public interface Receiver {

	/**
	 * Handle an item.
	 * @throws IOException if the node may not send it
	 */
	default void next(byte[] data) throws IOException {
	}

	/**
	 * Handle a request of the node for more items.
	 */
	default void requested(int items) {
	}

	/**
	 * Handle the end of the call. Called exactly once.
	 * @param failure the reason, or null after success
	 */
	void end(@Nullable CallFailedException failure);

}
