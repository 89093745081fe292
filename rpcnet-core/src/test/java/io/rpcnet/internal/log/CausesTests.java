package io.rpcnet.internal.log;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Causes}.
 */
class CausesTests {

	private final Exception cause = new IOException();

	private final Exception thrown = new IllegalStateException(this.cause);

	@Test
	void listsTheOutermostFirst() {
		assertThat(Causes.of(this.thrown)).containsExactly(this.thrown, this.cause);
	}

	@Test
	void whenCausesFormACycleThenTheSearchEnds() {
		this.cause.initCause(this.thrown);
		assertThat(Causes.include(this.thrown, IOException.class)).isTrue();
		assertThat(Causes.include(this.thrown, Error.class)).isFalse();
	}

}
