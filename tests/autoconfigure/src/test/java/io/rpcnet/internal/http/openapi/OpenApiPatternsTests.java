package io.rpcnet.internal.http.openapi;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OpenApiPatterns}.
 */
class OpenApiPatternsTests {

	@ParameterizedTest
	@CsvSource(delimiterString = " => ", textBlock = """
			^(?:[A-Z]{2,3}?\\d+|(?!x).*)$ => ^(?:[A-Z]{2,3}?\\d+|(?!x).*)$
			\\p{Alnum}+ => [a-zA-Z0-9]+
			[\\p{Upper}\\w-.]+\\@a\\-b\\. => [A-Z\\w\\-.]+@a-b\\.
			[^\\-+]\\+ => [^\\-+]\\+
			\\u00e4\\x41] => \\u00e4\\x41\\]
			""")
	void patternMeansTheSameInJavaScript(String java, String translated) {
		assertThat(OpenApiPatterns.translate(java)).isEqualTo(translated);
	}

	@ParameterizedTest
	@ValueSource(strings = { "(?i)tea", "(?>a)", "(?<name>a)", "a++", "a{2}+", "[a-z&&[^b]]", "[a[b]]", "[]a]",
			"\\p{L}", "\\Qa\\E", "\\bx", "(a)\\1", "\\Aa\\z", "[\\S]", "\\x{41}", "\uD83C\uDF75+" })
	void patternThatWouldMeanSomethingElseHasNoTranslation(String java) {
		assertThat(OpenApiPatterns.translate(java)).isNull();
	}

}
