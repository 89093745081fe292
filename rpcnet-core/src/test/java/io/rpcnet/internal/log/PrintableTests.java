package io.rpcnet.internal.log;

import java.net.URISyntaxException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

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
	void copyHasTheClassesCausesAndStackTraces() {
		Exception cause = new IllegalArgumentException("a\nb");
		Exception thrown = new IllegalStateException("fine", cause);
		thrown.addSuppressed(new IllegalStateException("c\nd"));
		assertThat(Printable.thrown(thrown)).hasToString("java.lang.IllegalStateException: fine")
			.satisfies((shown) -> assertThat(shown.getCause()).hasToString("java.lang.IllegalArgumentException: a\\nb"))
			.satisfies((shown) -> assertThat(shown.getStackTrace()).isEqualTo(thrown.getStackTrace()))
			.satisfies((shown) -> assertThat(shown.getSuppressed()[0])
				.hasToString("java.lang.IllegalStateException: c\\nd"));
		Exception printable = new IllegalStateException("fine", new IllegalArgumentException());
		assertThat(Printable.thrown(printable)).isSameAs(printable);
	}

	@ParameterizedTest
	@MethodSource
	void copyKeepsAClassThatBuildsItsMessage(Throwable thrown) {
		String message = thrown.getMessage();
		assertThat(Printable.thrown(thrown)).hasSameClassAs(thrown).hasMessage(message.replace("\n", "\\n"));
		assertThat(thrown).hasMessage(message);
	}

	static Stream<Throwable> copyKeepsAClassThatBuildsItsMessage() {
		return Stream.of(catchThrowable(() -> JsonMapper.shared().readTree("{")), new SQLException("a\nb", "23505"),
				new ResponseException("a\nb", 7));
	}

	@Test
	void whenCopyWouldShowOtherTextThenItsSubstituteNamesTheClass() {
		assertThat(Printable.thrown(new URISyntaxException("a\nb", "Illegal")))
			.hasMessage("java.net.URISyntaxException: Illegal: a\\nb");
		assertThat(Printable.thrown(new ResponseException(List.of("a\nb"), 7)))
			.hasMessageEndingWith("ResponseException: 7: [a\\nb]");
	}

	@Test
	void whenLogIsStructuredThenNothingIsEscaped() {
		Printable.useStructured(true);
		assertThat(Printable.text("a\nb")).isEqualTo("a\nb");
	}

	private static final class ResponseException extends RuntimeException {

		private final transient Object body;

		private final int code;

		private ResponseException(Object body, int code) {
			this.body = body;
			this.code = code;
		}

		@Override
		public String getMessage() {
			return this.code + ": " + this.body;
		}

	}

}
