package io.rpcnet.internal.server;

import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the calls that wait for each future. A handler may return one future to several
 * callers, as from a cache, and then only the last to give up may cancel it. Thread-safe.
 */
final class SharedFutures {

	private static final Map<CompletionStage<?>, Integer> calls = new ConcurrentHashMap<>();

	private SharedFutures() {
	}

	static void join(CompletionStage<?> future) {
		if (!future.toCompletableFuture().isDone()) {
			calls.merge(future, 1, Integer::sum);
			future.whenComplete((result, failure) -> calls.remove(future));
		}
	}

	/** Stop waiting for a future, and return whether no other call does. */
	static boolean leave(CompletionStage<?> future) {
		return calls.computeIfPresent(future, (same, count) -> (count > 1) ? count - 1 : null) == null;
	}

}
