package io.rpcnet.internal.log;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Printable}.
 */
class PrintableTests {

	@AfterEach
	void logIsPlain() {
		Printable.useStructured(false);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "a b", "größer als ½", "שלום עולם", "👩‍👩‍👧", "%n {} \\n" })
	void textStaysAsItIs(String text) {
		assertThat(Printable.text(text)).isSameAs(text);
	}

	@ParameterizedTest
	@ValueSource(strings = { "\n", "\r", "\0", "\u001b", "\u009b", "\u0085", "\u2028", "\u2029", "\u202e", "\u2066",
			"\u200f", "\ud83d" })
	void whatLeavesItsPlaceIsShownByItsNumber(String character) {
		assertThat(Printable.isPrintable("a" + character)).isFalse();
		assertThat(Printable.text("a" + character + "b"))
			.isEqualTo(character.equals("\n") ? "a\\nb" : "a\\u%04Xb".formatted((int) character.charAt(0)));
	}

	@Test
	void exceptionIsNamedWithItsCausesAndStackTraces() {
		Exception cause = new IllegalArgumentException("a\nb");
		Exception thrown = new IllegalStateException("fine", cause);
		thrown.addSuppressed(new IllegalStateException("c\nd"));
		assertThat(Printable.thrown(thrown)).hasMessage("java.lang.IllegalStateException: fine")
			.hasRootCauseMessage("java.lang.IllegalArgumentException: a\\nb")
			.satisfies((shown) -> assertThat(shown.getStackTrace()).isEqualTo(thrown.getStackTrace()))
			.satisfies((shown) -> assertThat(shown.getSuppressed()[0])
				.hasMessage("java.lang.IllegalStateException: c\\nd"));
		Exception printable = new IllegalStateException("fine", new IllegalArgumentException());
		assertThat(Printable.thrown(printable)).isSameAs(printable);
	}

	@Test
	void whenLogIsStructuredThenNothingIsEscaped() {
		Printable.useStructured(true);
		assertThat(Printable.text("a\nb")).isEqualTo("a\nb");
	}

}
