package io.rpcnet.internal.http.catalog;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpStatus;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.http.catalog.NamedArguments.Parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NamedArguments}.
 */
class NamedArgumentsTests {

	private static final NamedArguments NONE = of();

	private static final NamedArguments ONE = of("a");

	private static final NamedArguments THREE = of("a", "b", "c");

	private static final NamedArguments RAW = of(List.of(new Parameter("data", true, false)));

	@Test
	void onlyArgumentIsThePayload() {
		assertThat(payload(ONE, "{\"a\": [1, 2.50]}")).isEqualTo("[1, 2.50]");
	}

	@Test
	void severalArgumentsAreAnArrayInTheOrderOfTheParameters() {
		assertThat(payload(THREE, "{\"c\":3,\"a\":1,\"b\":2}")).isEqualTo("[1,2,3]");
	}

	@Test
	void missingArgumentIsNullUnlessNoneFollows() {
		assertThat(payload(THREE, "{\"b\":2}")).isEqualTo("[null,2]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " \r\n", "{}", "\uFEFF{ }" })
	void emptyBodyHasNoArguments(String body) {
		assertThat(payload(NONE, body)).isEmpty();
		assertThat(payload(ONE, body)).isEqualTo("null");
		assertThat(payload(THREE, body)).isEqualTo("[]");
	}

	@Test
	void defaultValueAppliesOnlyIfNoArgumentFollows() {
		NamedArguments arguments = of(List.of(new Parameter("a", false, true), new Parameter("b", false, true)));
		assertThat(payload(arguments, "{\"a\":1}")).isEqualTo("[1]");
		assertThat(rejection(arguments, "{\"b\":1}")).contains("'a' is missing", "only if 'b' is omitted");
	}

	@Test
	void rawArgumentIsDecodedFromBase64() {
		assertThat(payload(RAW, "{\"data\":\"dGVh\"}")).isEqualTo("tea");
		assertThat(payload(RAW, "{\"data\":\"\"}")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "{}", "{\"data\":null}", "{\"data\":[1]}", "{\"data\":\"t€a!\"}", "{\"data\":\"d\"}" })
	void rawArgumentMustBeBase64(String body) {
		assertThat(rejection(RAW, body)).isEqualTo("The argument 'data' must be a string in Base64.");
	}

	@Test
	void whenNameIsUnknownThenListsParameters() {
		assertThat(rejection(THREE, "{\"A\":1}"))
			.isEqualTo("The argument 'A' is unknown. The parameters are 'a', 'b', 'c'.");
		assertThat(rejection(NONE, "{\"a\":1}")).endsWith("The method has no parameters.");
	}

	@Test
	void longUnknownNameIsTruncated() {
		assertThat(rejection(ONE, "{\"" + "n".repeat(40_000) + "\":1}")).hasSizeLessThan(200);
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"a\":1,\"a\":1}", "{\"a\":null,\"b\":1,\"\\u0061\":2}" })
	void repeatedNameIsRejected(String body) {
		assertThat(rejection(THREE, body)).isEqualTo("The argument 'a' occurs more than once.");
	}

	@ParameterizedTest
	@ValueSource(strings = { "[1]", "1", "null", "\"a\"", "{}{}", "{} 1" })
	void bodyMustBeOneObject(String body) {
		assertThat(rejection(ONE, body)).contains("one JSON object");
	}

	@ParameterizedTest
	@ValueSource(strings = { "{", "{\"a\"", "{\"a\":}", "{\"a\":1,}", "{\"a\":secret}", "{\"a\":\"secret", "{a:1}",
			"{\"a\":[1}", "{\"a\":01}", "{\"a\":1 /**/}", "{\"a\":\"\\x\"}", "{\"a\":\"\n\"}", "{}secret" })
	void malformedBodyIsLocatedButNotQuoted(String body) {
		assertThat(rejection(ONE, body))
			.matches("The request body is not valid JSON in UTF-8 \\(line \\d+, column \\d+\\)\\.");
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-16", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE", "ISO-8859-1" })
	void otherEncodingIsRejected(Charset charset) {
		assertThat(rejection(ONE, "{\"a\":\"thé\"}".getBytes(charset))).contains("UTF-8");
	}

	@Test
	void deepNestingIsRejected() {
		assertThat(rejection(ONE, "{\"a\":" + "[".repeat(100_000))).contains("nested too deeply", "200")
			.doesNotContain("StreamReadConstraints");
	}

	static NamedArguments of(String... names) {
		return of(Stream.of(names).map((name) -> new Parameter(name, false, false)).toList());
	}

	private static NamedArguments of(List<Parameter> parameters) {
		return new NamedArguments(parameters, PayloadCodecs.jsonMapper());
	}

	static String payload(NamedArguments arguments, String body) {
		return arguments.payload(body.getBytes(StandardCharsets.UTF_8)).toString(StandardCharsets.UTF_8);
	}

	private static String rejection(NamedArguments arguments, String body) {
		return rejection(arguments, body.getBytes(StandardCharsets.UTF_8));
	}

	private static String rejection(NamedArguments arguments, byte[] body) {
		HttpRejection rejection = assertThatExceptionOfType(HttpRejection.class)
			.isThrownBy(() -> arguments.payload(body))
			.actual();
		assertThat(rejection.httpStatus()).isEqualTo(HttpStatus.BAD_REQUEST);
		return rejection.getMessage();
	}

}
