package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.rpcnet.internal.connection.control.Attachment.Confirmation;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DirectorSearch}.
 */
class DirectorSearchTests {

	private final DirectorSearch search = new DirectorSearch();

	@Test
	void whenEachDirectorHasAConnectionThenNoneIsMoved() {
		assertThat(attempts(Set.of("a"), "a", "a", "a")).isEmpty();
		assertThat(attempts(Set.of("a", "b"), "a", "b", "a")).isEmpty();
	}

	@Test
	void whenEachConnectionHasItsOwnDirectorThenNoneIsMoved() {
		assertThat(attempts(Set.of("a", "b", "c", "d"), "a", "b", "c")).isEmpty();
	}

	@Test
	void onlyConnectionsThatShareADirectorAreMoved() {
		assertThat(attempts(Set.of("a", "b", "c"), "a", "b", "a")).containsOnly(0, 2);
	}

	@Test
	void whenADirectorIsNeverReachedThenTheSearchEndsUntilTheDirectorsChange() {
		assertThat(attempts(Set.of("a", "b"), "a", "a", "a")).hasSize(DirectorSearch.MAX_ATTEMPTS);
		assertThat(attempts(Set.of("a", "b"), "a", "a", "a")).isEmpty();
		assertThat(attempts(Set.of("a", "c"), "a", "a", "a")).hasSize(DirectorSearch.MAX_ATTEMPTS);
	}

	@Test
	void pausesGrowUpToALimit() {
		assertThat(this.search.pause()).isEqualTo(DirectorSearch.FIRST_PAUSE);
		attempts(Set.of("a", "b"), "a", "a", "a");
		assertThat(this.search.pause()).isEqualTo(Duration.ofSeconds(15));
	}

	/** Return the connection of each attempt, if no attempt reaches another director. */
	private List<Integer> attempts(Set<String> announced, String... reached) {
		List<Confirmation> connections = Stream.of(reached)
			.map((director) -> new Confirmation(director, announced.size(), announced))
			.toList();
		return Stream.generate(() -> this.search.next(connections))
			.limit(1000)
			.takeWhile(OptionalInt::isPresent)
			.map(OptionalInt::getAsInt)
			.toList();
	}

}
