package io.rpcnet.internal.wire;

import java.util.function.Supplier;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.concurrent.FastThreadLocalThread;

/**
 * Keeps Netty's thread-local caches off threads that may outlive the application. On a
 * thread of a servlet container, they would keep an undeployed application in memory.
 */
public final class NettyThreadLocals {

	private NettyThreadLocals() {
	}

	/**
	 * Initialize Netty's buffer classes, which create a cache on the thread that uses
	 * them first.
	 */
	public static void initializeBuffers() {
		removeAfter(() -> ByteBufUtil.isAccessible(Unpooled.EMPTY_BUFFER));
	}

	/**
	 * Run an action that uses Netty, and remove the caches that it creates. A thread that
	 * already has such caches keeps them, because they belong to the application.
	 * @param <T> the type of the result
	 * @param action the action
	 * @return its result
	 */
	public static <T> T removeAfter(Supplier<T> action) {
		if (Thread.currentThread() instanceof FastThreadLocalThread || FastThreadLocal.size() > 0) {
			return action.get();
		}
		try {
			return action.get();
		}
		finally {
			FastThreadLocal.removeAll();
		}
	}

}
