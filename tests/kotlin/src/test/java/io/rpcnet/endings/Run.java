package io.rpcnet.endings;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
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
	final CompletableFuture<Supplier<ByteBuf>> lastStep = new CompletableFuture<>();

	/** The copy of the last step that the handler waits for, and may cancel. */
	final CompletableFuture<Supplier<ByteBuf>> awaited = this.lastStep.copy();

	/** The results that the handler has created. */
	final List<ByteBuf> results = new CopyOnWriteArrayList<>();

	Run() {
		runs.put(this.id, this);
	}

	/**
	 * Record that a handler has started, and leave a key in the MDC of its thread.
	 * @param id the id of the run
	 * @return the handler's last step, as soon as the test has chosen it
	 */
	public static CompletableFuture<Supplier<ByteBuf>> start(String id) {
		Run run = runs.remove(id);
		run.started.complete(leftovers());
		if (RpcContext.handled() != null) {
			MDC.put(LEFT_BEHIND, id);
		}
		return run.awaited;
	}

	/** Let the handler return a pooled buffer, of which the test keeps one reference. */
	void finish(String text) {
		this.lastStep.complete(() -> {
			ByteBuf result = ByteBufUtil.writeUtf8(PooledByteBufAllocator.DEFAULT, text).retain();
			this.results.add(result);
			return result;
		});
	}

	static List<String> leftovers() {
		return Stream.of(MDC.get(LEFT_BEHIND), Thread.currentThread().isInterrupted() ? "interrupt" : null)
			.filter(Objects::nonNull)
			.toList();
	}

}
