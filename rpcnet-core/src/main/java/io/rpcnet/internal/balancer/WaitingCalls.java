package io.rpcnet.internal.balancer;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * The calls of one contract that wait for a node, in order of arrival. Thread-safe.
 * <p>
 * A call is checked when it arrives and when a node may have become available, but not
 * when other calls come and go: tens of thousands may wait.
 */
public final class WaitingCalls {

	private final Set<Waiting> waiting = new LinkedHashSet<>();

	/**
	 * Wait for a node, without a time limit.
	 * @param selector finds a node for the call; null when none is connected
	 */
	public Mono<NodeConnection> add(Supplier<@Nullable NodeConnection> selector) {
		return Mono.create((sink) -> {
			Waiting call = new Waiting(selector, sink);
			synchronized (this.waiting) {
				this.waiting.add(call);
			}
			sink.onDispose(() -> remove(call));
			// A node may have become available since the caller checked
			NodeConnection picked = pick(call);
			if (picked != null) {
				sink.success(picked);
			}
		});
	}

	/** Give a node to each call for which there is one now. */
	public void wake() {
		List<Waiting> calls;
		synchronized (this.waiting) {
			calls = List.copyOf(this.waiting);
		}
		for (Waiting call : calls) {
			NodeConnection picked = pick(call);
			if (picked != null) {
				// In a task of its own: an exception of its caller must not affect the
				// others
				picked.execute(() -> call.sink.success(picked));
			}
		}
	}

	private @Nullable NodeConnection pick(Waiting call) {
		NodeConnection picked = call.selector.get();
		return (picked != null && remove(call)) ? picked : null;
	}

	private boolean remove(Waiting call) {
		synchronized (this.waiting) {
			return this.waiting.remove(call);
		}
	}

	/** A waiting call. Compared by identity, as a record would not be. */
	private static final class Waiting {

		private final Supplier<@Nullable NodeConnection> selector;

		private final MonoSink<NodeConnection> sink;

		private Waiting(Supplier<@Nullable NodeConnection> selector, MonoSink<NodeConnection> sink) {
			this.selector = selector;
			this.sink = sink;
		}

	}

}
