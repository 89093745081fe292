package io.rpcnet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that ARCHITECTURE.md and CONTRIBUTING.md describe the code as it is.
 */
class ContributorDocumentsTests {

	private static final int MAX_WORDS = 2400;

	/** Text in backticks, with the colon that makes it a label, or with its location. */
	private static final Pattern CODE = Pattern
		.compile("`(?<code>[^`]+)`(?:(?<label>:)| (?:in|of) `(?<location>[a-z][\\w./-]*)`)?");

	private static final Pattern CLASS = Pattern
		.compile("@?(?:(?<package>[a-z.]+)\\.)?(?<name>[A-Z]+[a-z]\\w*)([.#].*)?");

	/** The end of a paragraph, a list item or a table cell. */
	private static final Pattern END_OF_PASSAGE = Pattern.compile("\\n\\n|\\n\\d+\\. |\\n- |\\|");

	private static final Pattern LINK = Pattern.compile("]\\(([^):#]*)(?:#([\\w-]+))?\\)");

	private static final Repository repository = Repository.scan();

	@ParameterizedTest
	@ValueSource(strings = { "ARCHITECTURE.md", "CONTRIBUTING.md" })
	void eachClassExistsWhereTheDocumentStates(String document) throws IOException {
		assertThat(wrongNames(Repository.read(document))).isEmpty();
	}

	@Test
	void missingAndMovedClassesAreFound() throws IOException {
		assertThat(wrongNames("""
				`client`: `ClientCall`, `ServerCall`, `wire.WireErrors`, `call.WireErrors` | `NoSuchCall`, `Mono`
				| `ClientCall` in `rpcnet-cli`, `CallScope` of `server` | `nowhere`: nothing""")).containsExactly(
				"`ServerCall`", "`call.WireErrors`", "`NoSuchCall`", "`ClientCall` in `rpcnet-cli`", "`nowhere`:");
	}

	private static List<String> wrongNames(String document) throws IOException {
		Classpath classpath = new Classpath();
		List<String> wrong = new ArrayList<>();
		for (String passage : END_OF_PASSAGE.split(document.replaceAll("(?s)```.*?```", ""))) {
			String label = null;
			Matcher code = CODE.matcher(passage);
			while (code.find()) {
				Matcher type = CLASS.matcher(code.group("code"));
				boolean correct = true;
				if (type.matches()) {
					String name = type.group("name");
					correct = Stream.of(type.group("package"), code.group("location"), label)
						.filter(Objects::nonNull)
						.findFirst()
						.map((location) -> repository.sourcesOf(name).anyMatch((source) -> source.isIn(location)))
						.orElseGet(() -> repository.sourcesOf(name).findAny().isPresent() || classpath.contains(name));
				}
				else if (code.group("label") != null) {
					label = code.group("code");
					correct = repository.hasLocation(label);
				}
				if (!correct) {
					wrong.add(code.group());
				}
			}
		}
		return wrong;
	}

	@ParameterizedTest
	@CsvSource({ "rpcnet-core, 1", "rpcnet-spring-boot-autoconfigure, 2" })
	void mapListsEachInternalPackage(String module, int column) {
		assertThat(Repository.table("Packages").stream().flatMap((row) -> Repository.code(row.get(column))))
			.hasSameElementsAs(repository.internalPackagesOf(module));
	}

	@ParameterizedTest
	@ValueSource(strings = { "ARCHITECTURE.md", "CONTRIBUTING.md", "README.md", "UPGRADING.md" })
	void eachLinkLeadsSomewhere(String document) {
		assertThat(LINK.matcher(Repository.read(document)).results()).isNotEmpty().allSatisfy((link) -> {
			String target = link.group(1).isEmpty() ? document : link.group(1);
			assertThat(Repository.ROOT.resolve(target)).exists();
			if (target.endsWith(".md") && link.group(2) != null) {
				assertThat(anchors(target)).contains(link.group(2));
			}
		});
	}

	private static Stream<String> anchors(String document) {
		return Repository.read(document)
			.lines()
			.filter((line) -> line.startsWith("#"))
			.map((heading) -> heading.replaceAll("[^\\w -]", "").strip().replace(' ', '-').toLowerCase(Locale.ROOT));
	}

	@Test
	void contributingStaysShort() {
		assertThat(Repository.read("CONTRIBUTING.md").split("\\s+").length).isLessThan(MAX_WORDS);
	}

}
