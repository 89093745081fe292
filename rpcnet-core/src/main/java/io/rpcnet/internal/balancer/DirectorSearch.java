package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.rpcnet.internal.connection.control.Attachment.Confirmation;

/**
 * Decides whether a client tries to reach one more director, and with which connection.
 * The attempts are limited, because the client's addresses may not lead to all directors.
 * They begin again when the directors change. Not thread-safe.
 */
final class DirectorSearch {

	static final Duration FIRST_PAUSE = Duration.ofMillis(500);

	/**
	 * Takes about three minutes. A load balancer that chooses randomly among three
	 * directors misses one of them so often in 3 of 10,000 searches.
	 */
	static final int MAX_ATTEMPTS = 20;

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

	private Set<String> reached = Set.of();

	private Set<String> announced = Set.of();

	private int attempts;

	/**
	 * Begin an attempt, if connections share a director while another one has none.
	 * @param connections what the director of each open connection has announced
	 * @return the index of the connection to move, or empty if the search has ended
	 */
	OptionalInt next(List<Confirmation> connections) {
		List<String> ids = connections.stream().map(Confirmation::director).toList();
		int[] sharing = IntStream.range(0, ids.size())
			.filter((i) -> Collections.frequency(ids, ids.get(i)) > 1)
			.toArray();
		update(Set.copyOf(ids),
				connections.stream().flatMap((director) -> director.ids().stream()).collect(Collectors.toSet()));
		if (this.reached.containsAll(this.announced) || sharing.length == 0 || this.attempts == MAX_ATTEMPTS) {
			return OptionalInt.empty();
		}
		// In turn, because the connections may have different addresses
		return OptionalInt.of(sharing[this.attempts++ % sharing.length]);
	}

	private void update(Set<String> reached, Set<String> announced) {
		if (!reached.equals(this.reached) || !announced.equals(this.announced)) {
			this.reached = reached;
			this.announced = announced;
			this.attempts = 0;
		}
	}

	/** Return the time between the last attempt and the next. */
	Duration pause() {
		return Duration.ofMillis(Math.min(FIRST_PAUSE.toMillis() << this.attempts, LONGEST_PAUSE.toMillis()));
	}

}
