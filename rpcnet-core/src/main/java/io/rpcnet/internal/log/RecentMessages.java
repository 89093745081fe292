package io.rpcnet.internal.log;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.springframework.util.StringUtils;

/**
 * Keeps a few distinct messages for 30 seconds. They describe the failures of peers that
 * cannot report them, because they are not members. Thread-safe.
 */
public final class RecentMessages {

	private static final int MAX_ENTRIES = 8;

	private static final int MAX_LENGTH = 300;

	private static final long REMEMBERED = TimeUnit.SECONDS.toNanos(30);

	private final Map<String, Long> times = new LinkedHashMap<>();

	public synchronized void add(String message) {
		String text = StringUtils.truncate(message, MAX_LENGTH);
		if (this.times.containsKey(text) || all().size() < MAX_ENTRIES) {
			this.times.put(text, System.nanoTime());
		}
	}

	public synchronized List<String> all() {
		long now = System.nanoTime();
		this.times.values().removeIf((time) -> now - time > REMEMBERED);
		return List.copyOf(this.times.keySet());
	}

}
