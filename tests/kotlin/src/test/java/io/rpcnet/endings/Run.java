package io.rpcnet.endings;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.slf4j.MDC;

import io.rpcnet.RpcContext;

/**
 * One call of a handler, whose end the test controls.
 */
public final class Run {

	static final String LEFT_BEHIND = "left-behind";

	private static final Map<String, Run> runs = new ConcurrentHashMap<>();

	private static final AtomicInteger count = new AtomicInteger();

	final String id = "run-" + count.incrementAndGet();

	/** Completes when the handler has started, with what it has found on its thread. */
	final CompletableFuture<List<String>> started = new CompletableFuture<>();

	/** Completes with the handler's last step. */
	final CompletableFuture<Supplier<String>> lastStep = new CompletableFuture<>();

	Run() {
		runs.put(this.id, this);
	}

	/**
	 * Record that a handler has started, and leave a key in the MDC of its thread.
	 * @param id the id of the run
	 * @return the handler's last step, as soon as the test has chosen it
	 */
	public static CompletableFuture<Supplier<String>> start(String id) {
		Run run = runs.remove(id);
		run.started.complete(leftovers());
		if (RpcContext.handled() != null) {
			MDC.put(LEFT_BEHIND, id);
		}
		return run.lastStep.copy();
	}

	static List<String> leftovers() {
		return Stream.of(MDC.get(LEFT_BEHIND), Thread.currentThread().isInterrupted() ? "interrupt" : null)
			.filter(Objects::nonNull)
			.toList();
	}

}
