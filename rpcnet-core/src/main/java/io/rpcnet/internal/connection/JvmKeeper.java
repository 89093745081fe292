package io.rpcnet.internal.connection;

import java.util.concurrent.CompletableFuture;

import io.rpcnet.internal.thread.RpcThreads;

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
