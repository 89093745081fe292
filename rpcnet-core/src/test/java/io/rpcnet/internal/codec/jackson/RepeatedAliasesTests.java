package io.rpcnet.internal.codec.jackson;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;
import java.util.List;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.ObjectMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link RepeatedAliases}.
 */
class RepeatedAliasesTests {

	private static final ObjectMapper lenient = JacksonMappers.json(List.of());

	private static final ObjectMapper strict = StrictValues.mapper(lenient);

	@ParameterizedTest
	@ValueSource(strings = { "{'line':{'article':'a','item':'b'}}", "{'line':{'item':'a','pieces':1,'article':null}}",
			"{'line':{'item':'a','sku':'b'}}", "{'line':{'item':'a','next':{'item':'b'},'article':'c'}}",
			"{'line':{'next':{'item':'a','article':'b'}}}", "{'note':{'text':'a','remark':'b'}}",
			"{'payment':{'@type':'Cash','cents':1,'amount':2}}", "{'payment':{'cents':1,'@type':'Cash','amount':2}}",
			"{'payment':{'cents':1,'amount':2,'@type':'Cash'}}" })
	void propertyUnderTwoNamesIsRejected(String json) {
		assertThat(read(lenient, json)).isNotNull();
		assertThatExceptionOfType(StreamReadException.class).isThrownBy(() -> read(strict, json))
			.withMessageContaining("two of its names");
	}

	@ParameterizedTest
	@ValueSource(strings = { "{'line':{'item':'a','pieces':1}}", "{'line':{}}", "{'note':{'remark':'a'}}",
			"{'line':{'item':'a','next':{'article':'b','next':{'sku':'c'}}}}",
			"{'line':{'unknown':{'item':'a'},'article':'b'}}", "{'note':{'text':'a','title':'b'}}",
			"{'payment':{'amount':1,'@type':'Cash'}}", "{'payment':{'@type':'Cash','amount':1}}",
			"{'payment':{'@type':'Cash'}}" })
	void propertyUnderOneNameIsRead(String json) {
		assertThat(read(strict, json)).usingRecursiveComparison().isEqualTo(read(lenient, json));
	}

	private static Order read(ObjectMapper mapper, String json) {
		return mapper.readValue(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), Order.class);
	}

	record Order(Line line, Note note, Payment payment) {
	}

	record Line(@ArticleAliases String article, int pieces, Line next) {
	}

	@Retention(RetentionPolicy.RUNTIME)
	@JacksonAnnotationsInside
	@JsonAlias({ "item", "sku" })
	@interface ArticleAliases {

	}

	static class Note {

		@JsonAlias({ "remark", "title" })
		public String text;

		public String title;

	}

	sealed interface Payment {

	}

	record Cash(@JsonAlias("amount") int cents) implements Payment {
	}

}
