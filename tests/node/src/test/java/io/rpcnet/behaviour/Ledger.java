package io.rpcnet.behaviour;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import reactor.core.publisher.Mono;

import static io.rpcnet.Timeouts.SOON;

/**
 * Records which workers have executed each call, and holds calls in flight. The test and
 * all workers share one instance.
 */
public final class Ledger {

	private final AtomicLong ids = new AtomicLong();

	private final Map<String, List<String>> executions = new ConcurrentHashMap<>();

	private final Set<String> finished = ConcurrentHashMap.newKeySet();

	private final Set<String> cancelled = ConcurrentHashMap.newKeySet();

	private final Map<String, Mono<Void>> releases = new ConcurrentHashMap<>();

	public String newId(Model model) {
		return model + "-" + this.ids.incrementAndGet();
	}

	public void holdUntil(String id, Mono<Void> release) {
		this.releases.put(id, release);
	}

	public Mono<Void> whenReleased(String id) {
		return this.releases.getOrDefault(id, Mono.empty());
	}

	public void started(String id, String worker) {
		this.executions.merge(id, List.of(worker),
				(earlier, added) -> Stream.concat(earlier.stream(), added.stream()).toList());
	}

	void finished(String id) {
		this.finished.add(id);
	}

	void cancelled(String id) {
		this.cancelled.add(id);
	}

	/** Return the name of the worker for each execution of a call. */
	public List<String> executions(String id) {
		return this.executions.getOrDefault(id, List.of());
	}

	public void awaitStart(String id) {
		Awaitility.await("the start of " + id)
			.atMost(SOON)
			.pollInterval(Duration.ofMillis(5))
			.until(() -> this.executions.containsKey(id));
	}

	/** Wait until the executions of a call stop increasing, and return their number. */
	public int awaitPause(String id) {
		awaitStart(id);
		AtomicInteger before = new AtomicInteger();
		return Awaitility.await("a pause of " + id)
			.atMost(SOON)
			.pollInterval(Duration.ofMillis(300))
			.until(() -> executions(id).size(), (now) -> before.getAndSet(now) == now);
	}

	public boolean isFinished(String id) {
		return this.finished.contains(id);
	}

	public boolean isCancelled(String id) {
		return this.cancelled.contains(id);
	}

}
