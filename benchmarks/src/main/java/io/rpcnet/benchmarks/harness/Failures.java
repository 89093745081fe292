package io.rpcnet.benchmarks.harness;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the failures of calls by their text and by what happened at that time.
 * Thread-safe.
 */
public final class Failures {

	private static final int MAX_SHOWN = 20;

	private final Map<String, AtomicInteger> counts = new ConcurrentSkipListMap<>();

	public void add(String happening, Throwable failure) {
		this.counts.computeIfAbsent("while %s: %s".formatted(happening, failure), (text) -> new AtomicInteger())
			.incrementAndGet();
	}

	public void clear() {
		this.counts.clear();
	}

	public void print() {
		this.counts.entrySet()
			.stream()
			.limit(MAX_SHOWN)
			.forEach((failure) -> System.out.printf("%d times %s%n", failure.getValue().get(), failure.getKey()));
	}

}
