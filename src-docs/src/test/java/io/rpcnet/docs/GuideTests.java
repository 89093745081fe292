package io.rpcnet.docs;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.log.StartupWarning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the guide itself: what it copies is up to date, what it sets exists, and
 * every page is found.
 */
class GuideTests {

	private static final Path PAGES = Path.of("src/docs/asciidoc");

	private static final Path SETTINGS = Path.of("src/docs/yaml");

	private static final Pattern LINK = Pattern.compile("xref:([\\w-]+\\.adoc)?(?:#([\\w-]+))?\\[");

	private static final Pattern SOURCE_LINK = Pattern.compile("link:(\\S+\\.java)(?:#([\\w-]+))?\\[");

	private static final Pattern MARKDOWN_LINK = Pattern.compile("/([\\w-]+\\.adoc)(?:#([\\w-]+))?\\)");

	private static final Pattern MENU_ENTRY = Pattern.compile("(?m)^xref:([\\w-]+\\.adoc)\\[.*]::");

	private static final Pattern HEADING = Pattern.compile("(?m)^==+ .+$");

	private static final Pattern ID = Pattern.compile("(?m)^\\[#([\\w-]+)]\n==+ ");

	private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");

	private static final Pattern MESSAGES = Pattern.compile("(?ms)^// messages$.*?^\\|===$.*?^\\|===$");

	private static final Pattern QUOTED_ROW = Pattern.compile("(?m)(?<=\n\n)\\| (`.+`)$");

	private static final Pattern EMPTY_TABLE = Pattern.compile("(?m)^\\|===\n(\\|.*)\n\n+\\|===$");

	private static final List<String> LIBRARY = List.of("rpcnet-api", "rpcnet-core",
			"rpcnet-spring-boot-autoconfigure");

	private static final Pattern KEY = Pattern.compile("`((?:rpcnet|spring)\\.[a-z][\\w.-]*\\w)`");

	private static final Pattern TYPE = Pattern.compile("`@?(\\w+)`");

	private static final Pattern PACKAGE = Pattern.compile("(?m)^\\| `(io\\.rpcnet[\\w.]*)`\n\\| (.+)$");

	private static final Pattern VERSION = Pattern
		.compile("<artifactId>rpcnet-[\\w-]+</artifactId>\\s+<version>(.+?)</version>");

	private static final Pattern GRADLE_VERSION = Pattern.compile("\"io\\.rpcnet:[\\w-]+:(.+?)\"");

	static Stream<String> pages() throws IOException {
		return list(PAGES);
	}

	static Stream<String> settings() throws IOException {
		return list(SETTINGS);
	}

	private static Stream<String> list(Path directory) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			return files.filter(Files::isRegularFile)
				.map((file) -> file.getFileName().toString())
				.sorted()
				.toList()
				.stream();
		}
	}

	@Test
	void eachPageIsInTheMenu() throws IOException {
		assertThat(matches(MENU_ENTRY, read("index.adoc")).map((entry) -> entry.group(1)))
			.containsExactlyInAnyOrderElementsOf(pages().filter((page) -> !page.equals("index.adoc")).toList());
	}

	@ParameterizedTest
	@MethodSource("pages")
	void eachHeadingHasAFixedId(String page) throws IOException {
		assertThat(ids(page)).doesNotHaveDuplicates().hasSameSizeAs(matches(HEADING, read(page)).toList());
	}

	@ParameterizedTest
	@MethodSource("pages")
	void eachLinkLeadsSomewhere(String page) throws IOException {
		for (MatchResult link : matches(LINK, read(page)).toList()) {
			assertExists((link.group(1) != null) ? link.group(1) : page, link.group(2));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "CHANGELOG.md", "RELEASING.md",
			"SECURITY.md", "UPGRADING.md", "benchmarks/README.md", "benchmarks/RESULTS.md", "deploy/README.md",
			"deploy/logging/README.md", "deploy/systemd/README.md", "sample-greeter/README.md",
			"sample-shop/README.md" })
	void eachLinkFromMarkdownLeadsSomewhere(String file) throws IOException {
		for (MatchResult link : matches(MARKDOWN_LINK, Files.readString(Path.of("..", file))).toList()) {
			assertExists(link.group(1), link.group(2));
		}
	}

	@ParameterizedTest
	@MethodSource("pages")
	void eachMentionOfJavadocLinksToThePublicApi(String page) throws IOException {
		assertThat(read(page).lines().filter((line) -> line.contains("Javadoc"))).allMatch(SOURCE_LINK.asPredicate());
		for (MatchResult link : matches(SOURCE_LINK, read(page)).toList()) {
			assertThat(link.group(1)).doesNotContain("/internal/");
			assertThat(PAGES.resolve(link.group(1))).content()
				.contains((link.group(2) != null) ? "id=\"%s\"".formatted(link.group(2)) : "/**");
		}
	}

	private static void assertExists(String page, @Nullable String id) throws IOException {
		assertThat(PAGES.resolve(page)).exists();
		if (id != null) {
			assertThat(ids(page)).as(page).contains(id);
		}
	}

	private static List<String> ids(String page) throws IOException {
		return matches(ID, read(page)).map((id) -> id.group(1)).toList();
	}

	@ParameterizedTest
	@MethodSource("pages")
	void eachPageShowsItsSourcesAsTheyAre(String page) throws IOException {
		String shown = read(page);
		if (Boolean.getBoolean("guide.write")) {
			Files.writeString(PAGES.resolve(page), CopiedBlock.update(shown));
			return;
		}
		assertThat(shown).as("GitHub does not resolve includes").doesNotContain("\ninclude::");
		assertThat(CopiedBlock.allOf(shown)).as("run ./mvnw -Pguide test -pl src-docs -am")
			.hasSize(shown.split("\n// copy of ", -1).length - 1)
			.allSatisfy((block) -> assertThat(block.content()).isEqualTo(block.source()));
	}

	@ParameterizedTest
	@MethodSource("pages")
	void eachTableHasRows(String page) throws IOException {
		assertThat(matches(EMPTY_TABLE, read(page)).map((table) -> table.group(1))).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("settings")
	void eachSettingExists(String file) throws IOException {
		for (String key : keys(SETTINGS.resolve(file))) {
			// Only tests/feign has Eureka, and runs the files that configure it
			assertThat(key.startsWith("eureka.") || isKnown(key)).as("'%s' in %s", key, file).isTrue();
		}
	}

	@ParameterizedTest
	@MethodSource("pages")
	void eachSettingInTheTextExists(String page) throws IOException {
		assertThat(matches(KEY, read(page)).map((key) -> key.group(1))).allMatch(GuideTests::isKnown);
	}

	@ParameterizedTest
	@MethodSource("pages")
	void eachMessageIsOneOfTheLibrary(String page) throws IOException {
		List<String> messages = matches(MESSAGES, read(page)).flatMap((table) -> matches(QUOTED_ROW, table.group()))
			.flatMap((row) -> Stream.of(row.group(1).split("[`…]|, ")))
			.filter((part) -> !part.isBlank())
			.map(String::strip)
			.toList();
		if (!messages.isEmpty()) {
			assertThat(messages).allMatch(library()::contains);
		}
	}

	private static String library() throws IOException {
		StringBuilder sources = new StringBuilder();
		for (String module : LIBRARY) {
			try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
				for (Path file : files.filter((file) -> file.toString().endsWith(".java")).toList()) {
					// Join string literals that span several lines
					sources.append(Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", ""));
				}
			}
		}
		return sources.toString();
	}

	@Test
	void packageOfEachTypeThatExamplesUseIsListed() throws IOException {
		Set<String> listed = new HashSet<>();
		matches(PACKAGE, read("concepts.adoc")).forEach(
				(row) -> matches(TYPE, row.group(2)).forEach((type) -> listed.add(row.group(1) + "." + type.group(1))));
		assertThat(listed).allMatch((type) -> ClassUtils.isPresent(type, null));
		for (String page : pages().toList()) {
			assertThat(CopiedBlock.allOf(read(page)).flatMap(CopiedBlock::types)).as(page).allMatch(listed::contains);
		}
	}

	@Test
	void eachDependencyHasTheVersionOfThisBuild() throws IOException {
		String current = matches(VERSION, Files.readString(Path.of("../pom.xml"))).findFirst().orElseThrow().group(1);
		String shown = Files.readString(Path.of("../README.md")) + read("getting-started.adoc")
				+ read("development.adoc") + read("testing.adoc") + read("services.adoc");
		assertThat(matches(VERSION, shown).map((version) -> version.group(1))).hasSize(3).containsOnly(current);
		assertThat(matches(GRADLE_VERSION, shown).map((version) -> version.group(1))).containsOnly(current);
		assertThat(Path.of("../rpcnet-spring-boot-bom/pom.xml")).content()
			.contains("<version>" + current + "</version>");
	}

	@Test
	void referenceListsEachPropertyAsTheMetadataDescribesIt() throws IOException {
		assertGenerated("configuration-properties.adoc", (page) -> PropertyTables.update(page, Metadata.properties));
	}

	@Test
	void referenceListsEachStartupWarningWithItsFix() throws IOException {
		String source = Files.readString(WarningTable.SOURCE);
		assertGenerated("startup-warnings.adoc", (page) -> WarningTable.update(page, source));
		assertThat(read("startup-warnings.adoc")).contains("\n// startup-warnings\n", "\n|`plaintext` |");
	}

	@Test
	void whenStartupWarningHasNoFixThenItIsNamed() throws IOException {
		String source = Files.readString(WarningTable.SOURCE).replaceFirst("<p>\\s+\\* Fix: ", "");
		assertThatIllegalStateException().isThrownBy(() -> WarningTable.update("", source))
			.withMessageContaining(StartupWarning.values()[0].name());
	}

	private static void assertGenerated(String page, UnaryOperator<String> generator) throws IOException {
		String shown = read(page);
		String expected = generator.apply(shown);
		if (Boolean.getBoolean("guide.write")) {
			Files.writeString(PAGES.resolve(page), expected);
			return;
		}
		assertThat(shown).as("run ./mvnw -Pguide test -pl src-docs -am").isEqualTo(expected);
	}

	@Test
	void tableOfAlertsListsEachAlert() throws IOException {
		String page = read("observability-reference.adoc");
		assertThat(matches(ALERT, Files.readString(Path.of("../deploy/prometheus/alerts.yml")))).isNotEmpty()
			.allSatisfy((alert) -> assertThat(page).contains("\n| `" + alert.group(1) + "`"));
	}

	@ParameterizedTest
	@MethodSource("settings")
	void eachExampleIsShown(String file) throws IOException {
		List<String> shown = new ArrayList<>();
		for (String page : list(PAGES).toList()) {
			shown.add(read(page));
		}
		assertThat(shown).anyMatch((page) -> page.contains("/yaml/" + file));
	}

	private static Set<String> keys(Path file) throws IOException {
		Set<String> keys = new HashSet<>();
		for (PropertySource<?> source : new YamlPropertySourceLoader().load("example", new FileSystemResource(file))) {
			keys.addAll(List.of(((EnumerablePropertySource<?>) source).getPropertyNames()));
		}
		return keys;
	}

	private static boolean isKnown(String key) {
		ConfigurationPropertyName name = ConfigurationPropertyName.adapt(key, '.');
		return Metadata.names.contains(name) || Metadata.maps.stream().anyMatch((map) -> map.isAncestorOf(name))
				|| Metadata.names.stream()
					.anyMatch((known) -> known.getNumberOfElements() == name.getNumberOfElements() - 1
							&& name.isLastElementIndexed() && known.isAncestorOf(name));
	}

	private static String read(String page) throws IOException {
		return Files.readString(PAGES.resolve(page));
	}

	private static Stream<MatchResult> matches(Pattern pattern, String text) {
		return pattern.matcher(text).results();
	}

	/**
	 * The configuration metadata of all libraries on the classpath.
	 */
	private static final class Metadata {

		private static final List<JsonNode> properties = new ArrayList<>();

		private static final Set<ConfigurationPropertyName> names = new HashSet<>();

		private static final Set<ConfigurationPropertyName> maps = new HashSet<>();

		static {
			try {
				for (URL file : Collections.list(GuideTests.class.getClassLoader()
					.getResources("META-INF/spring-configuration-metadata.json"))) {
					try (InputStream content = file.openStream()) {
						JsonMapper.shared().readTree(content).get("properties").forEach(Metadata::add);
					}
				}
				// The guide's own, made up for a caller that is not ours
				maps.add(ConfigurationPropertyName.of("shop"));
				// Of a library of Boot's that would guard the management
				// port of other tests
				maps.add(ConfigurationPropertyName.of("spring.security.oauth2"));
				// Spring Cloud's, which starts threads in every application
				maps.add(ConfigurationPropertyName.of("spring.cloud"));
				// Spring Data is on the classpath of tests/data, which uses both
				names.add(ConfigurationPropertyName.of("spring.jpa.open-in-view"));
				names.add(ConfigurationPropertyName.of("spring.data.web.pageable.max-page-size"));
				// Not properties, but metadata keys of Spring Cloud's service instances
				names.add(ConfigurationPropertyName.of("rpcnet.address"));
				names.add(ConfigurationPropertyName.of("rpcnet.port"));
			}
			catch (IOException ex) {
				throw new IllegalStateException(ex);
			}
		}

		private static void add(JsonNode property) {
			// The property has been removed
			if (property.at("/deprecation/level").asString("").equals("error")) {
				return;
			}
			ConfigurationPropertyName name = ConfigurationPropertyName.adapt(property.get("name").asString(), '.');
			properties.add(property);
			names.add(name);
			if (property.path("type").asString("").matches("java\\.util\\.(Map|List<io\\.rpcnet).*")) {
				maps.add(name);
			}
		}

	}

}
