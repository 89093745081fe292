package io.rpcnet.internal.connection;

import java.util.concurrent.CompletableFuture;

/**
 * Keeps the JVM alive, as a web server does, although event loops are daemon threads.
 */
final class JvmKeeper {

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	JvmKeeper() {
		Thread thread = new Thread(this.released::join, "rpcnet-keep-alive");
		thread.setDaemon(false);
		thread.start();
	}

	void release() {
		this.released.complete(null);
	}

}
