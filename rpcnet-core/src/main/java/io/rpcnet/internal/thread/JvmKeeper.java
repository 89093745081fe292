package io.rpcnet.internal.thread;

import java.util.concurrent.CompletableFuture;

/**
 * Keeps the JVM alive, as a web server does, although event loops are daemon threads.
 */
public final class JvmKeeper {

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	public JvmKeeper() {
		RpcThreads.SHARED.keepJvmAlive("rpcnet-keep-alive", this.released::join);
	}

	public void release() {
		this.released.complete(null);
	}

}
