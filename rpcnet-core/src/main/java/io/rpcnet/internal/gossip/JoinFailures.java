package io.rpcnet.internal.gossip;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.springframework.util.StringUtils;

/**
 * Remembers for 30 seconds why other nodes could not join through this one. They are not
 * members, so they cannot report it themselves. Thread-safe.
 */
public final class JoinFailures {

	private static final int MAX_ENTRIES = 8;

	private static final int MAX_LENGTH = 300;

	private static final long REMEMBERED = TimeUnit.SECONDS.toNanos(30);

	private final Map<String, Long> times = new LinkedHashMap<>();

	synchronized void add(String address, String reason) {
		String text = StringUtils.truncate("The node at " + address + " cannot join: " + reason, MAX_LENGTH);
		if (this.times.containsKey(text) || all().size() < MAX_ENTRIES) {
			this.times.put(text, System.nanoTime());
		}
	}

	/** Return a sentence for each node and reason. */
	public synchronized List<String> all() {
		long now = System.nanoTime();
		this.times.values().removeIf((time) -> now - time > REMEMBERED);
		return List.copyOf(this.times.keySet());
	}

}
