package io.rpcnet.internal.balancer;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

import io.rpcnet.RpcException;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * The calls of one contract that wait for a node, in order of arrival. Thread-safe.
 * <p>
 * A call is checked when it arrives and when a node may have become available, but not
 * when other calls come and go: tens of thousands may wait.
 */
public final class WaitingCalls {

	private final Set<Waiting> waiting = Collections.synchronizedSet(new LinkedHashSet<>());

	/**
	 * Wait for a node, without a time limit.
	 * @param selector finds a node for the call; null when none is connected
	 */
	public Mono<NodeConnection> add(Supplier<@Nullable NodeConnection> selector) {
		return Mono.create((sink) -> {
			Waiting call = new Waiting(selector, sink);
			this.waiting.add(call);
			sink.onDispose(() -> this.waiting.remove(call));
			// A node may have become available since the caller checked
			NodeConnection picked = pick(call);
			if (picked != null) {
				sink.success(picked);
			}
		});
	}

	/** Give a node to each call for which there is one now. */
	public void wake() {
		for (Waiting call : this.waiting.toArray(new Waiting[0])) {
			NodeConnection picked = pick(call);
			if (picked != null) {
				// In a separate task: an exception of its caller must
				// not affect the others
				picked.execute(() -> call.sink.success(picked));
			}
		}
	}

	/**
	 * Fail all calls. The current thread may hold a lock, so it runs no caller's code.
	 */
	void fail(Supplier<RpcException> failure) {
		for (Waiting call : this.waiting.toArray(new Waiting[0])) {
			if (this.waiting.remove(call)) {
				RpcScheduler.CALLS.get().schedule(() -> call.sink.error(failure.get()));
			}
		}
	}

	boolean isEmpty() {
		return this.waiting.isEmpty();
	}

	private @Nullable NodeConnection pick(Waiting call) {
		NodeConnection picked = call.selector.get();
		return (picked != null && this.waiting.remove(call)) ? picked : null;
	}

	/** A waiting call. No two are equal, because each has a separate sink. */
	private record Waiting(Supplier<@Nullable NodeConnection> selector, MonoSink<NodeConnection> sink) {

	}

}
