package io.rpcnet.test;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link KnownContracts} and {@link ContractFile}.
 */
class KnownContractsTests {

	private static final String TEXT = """
			{
			  "application": "com.example.ShopApplication",
			  "contracts": {
			    "shop.Stock v1": {
			      "$defs": {
			        "Shelf": {
			          "properties": {
			            "aisle": {"format": "int32", "title": "int", "type": "integer"},
			            "properties": {"type": ["string", "null"], "x-optional": true}
			          },
			          "title": "Shelf",
			          "type": "object"
			        }
			      },
			      "format": 2,
			      "methods": {
			        "count": {"arguments": [{"name": "item", "nonNull": true, "type": "string"}], "interaction": "request-response", "response": {"format": "int32", "title": "int", "type": "integer"}},
			        "shelfOf": {"arguments": [{"name": "item", "type": ["string", "null"], "x-optional": true}], "interaction": "request-response", "response": {"$ref": "#/$defs/Shelf"}}
			      }
			    }
			  }
			}
			""";

	@Test
	void eachMethodAndFieldHasALine() {
		assertThat(contracts().toText()).isEqualTo(TEXT);
	}

	private static KnownContracts contracts() {
		TreeMap<String, JsonNode> contracts = new TreeMap<>();
		contracts.put("shop.Stock v1", Descriptions.of(Stock.class));
		return new KnownContracts("com.example.ShopApplication", contracts);
	}

	@ParameterizedTest
	@ValueSource(strings = { "format-1", "format-2" })
	void fileOfAnEarlierVersionIsReadWithoutLoss(String format) throws IOException {
		ClassPathResource file = new ClassPathResource(format + "/rpcnet-contracts.json");
		assertThat(KnownContracts.parse(file.getContentAsByteArray()).toText())
			.isEqualTo(file.getContentAsString(StandardCharsets.UTF_8));
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE" })
	void editorsMayChangeLineEndsAndEncodingAndAddAByteOrderMark(String encoding) throws IOException {
		String text = TEXT.replace("aisle", "all\u00e9e");
		String saved = text.replace("\n", "\r\n");
		assertThat(KnownContracts.parse(saved.getBytes(encoding)).toText()).isEqualTo(text);
		assertThat(KnownContracts.parse(("\uFEFF" + saved).getBytes(encoding)).toText()).isEqualTo(text);
	}

	@ParameterizedTest
	@ValueSource(strings = { "aisle", "Shelf", "Shop" })
	void whenFileIsNotUnicodeThenSaysWhy(String name) throws IOException {
		byte[] content = TEXT.replace(name, "all\u00e9e").getBytes("windows-1252");
		assertThatIllegalArgumentException().isThrownBy(() -> KnownContracts.parse(content))
			.withMessageContaining("Invalid UTF-8");
	}

	@Test
	void whenFileIsNoneThenSaysWhy() {
		assertThatIllegalArgumentException().isThrownBy(() -> parse("{\n<<<<<<< HEAD"))
			.withMessage("it has an unresolved merge conflict");
		assertThatIllegalArgumentException().isThrownBy(() -> parse("{\n,"))
			.withMessageStartingWith("it is not valid JSON in line 2");
		assertThatIllegalArgumentException().isThrownBy(() -> parse("[]"))
			.withMessageContaining("'application' and 'contracts'");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> parse("{\"application\": \"a\", \"contracts\": {\"b v1\": 3}}"))
			.withMessageContaining("'b v1' must contain the field 'methods'");
		assertThatIllegalArgumentException().isThrownBy(() -> parse(TEXT.replace("\"format\": 2", "\"format\": 3")))
			.withMessage("a newer version of RpcNet wrote 'shop.Stock v1'");
	}

	private static KnownContracts parse(String text) {
		return KnownContracts.parse(text.getBytes(StandardCharsets.UTF_8));
	}

	@Test
	void isWrittenToTheResourcesOfTheTests(@TempDir Path project) throws Exception {
		assertThatIllegalStateException().isThrownBy(() -> ContractFile.write(project, (before) -> contracts()))
			.withMessageContaining("Run the tests with Maven or Gradle");
		Files.createDirectory(project.resolve("src"));
		Path file = ContractFile.write(project, (before) -> contracts());
		assertThat(file).hasContent(TEXT).hasParent(project.resolve("src/test/resources"));
		for (Charset encoding : List.of(StandardCharsets.UTF_16, StandardCharsets.UTF_16LE)) {
			Files.writeString(file, TEXT, encoding);
			assertThat(ContractFile.write(project, (before) -> before)).hasContent(TEXT);
		}
		Files.writeString(file, "nothing");
		assertThatIllegalStateException().isThrownBy(() -> ContractFile.write(project, (before) -> contracts()))
			.withMessageContaining(file.toString())
			.withMessageContaining("Restore it from version control");
	}

	interface Stock {

		Shelf shelfOf(@Nullable String item);

		int count(String item);

		record Shelf(@Nullable String properties, int aisle) {
		}

	}

}
