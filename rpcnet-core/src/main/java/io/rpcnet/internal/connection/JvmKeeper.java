package io.rpcnet.internal.connection;

import java.util.concurrent.CompletableFuture;

/**
 * Keeps the JVM alive, as a web server does, although event loops are daemon threads.
 */
public final class JvmKeeper {

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	public JvmKeeper() {
		Thread thread = new Thread(this.released::join, "rpcnet-keep-alive");
		thread.setDaemon(false);
		thread.start();
	}

	public void release() {
		this.released.complete(null);
	}

}
