package io.rpcnet.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the guide stays short. Words are counted as {@code wc -w} counts them in the
 * file of a page, including markup and listings.
 */
class GuideLengthTests {

	private static final int MAX_TOTAL_WORDS = 46_000;

	private static final Path PAGES = Path.of("src/docs/asciidoc");

	private static final Path BUDGETS = Path.of("src/docs/word-budgets.properties");

	private static final Pattern WORD = Pattern.compile("\\S+");

	private static final Pattern LIMITATIONS = Pattern.compile("(?ms)^\\[#[\\w-]*limitations]$.*?(?=^\\[#|\\z)");

	private static final Pattern TABLE = Pattern.compile("(?ms)^\\|===$.*?^\\|===$");

	private static final String TOO_LONG = """
			%s has %d words, but its budget is %d. Move the exact behaviour of a type to its Javadoc, \
			algorithms to package-info.java, the rules of a command to its help text, upgrade steps to \
			UPGRADING.md, and measurements to benchmarks/RESULTS.md. See "The guide" in CONTRIBUTING.md.""";

	@Test
	void eachPageHasABudget() throws IOException {
		assertThat(budgets().stringPropertyNames()).as("the pages in %s", BUDGETS)
			.containsExactlyInAnyOrderElementsOf(GuideTests.pages().map(GuideLengthTests::name).toList());
	}

	@ParameterizedTest
	@MethodSource("io.rpcnet.docs.GuideTests#pages")
	void eachPageIsWithinItsBudget(String page) throws IOException {
		assertWithin(page, words(page), Integer.parseInt(budgets().getProperty(name(page), "0")));
	}

	@Test
	void guideIsWithinItsBudget() throws IOException {
		long total = 0;
		for (String page : GuideTests.pages().toList()) {
			total += words(page);
		}
		assertWithin("The guide", total, MAX_TOTAL_WORDS);
	}

	@ParameterizedTest
	@MethodSource("io.rpcnet.docs.GuideTests#pages")
	void eachPageHasAtMostOneTableOfLimitations(String page) throws IOException {
		long tables = LIMITATIONS.matcher(read(page))
			.results()
			.flatMap((section) -> TABLE.matcher(section.group()).results())
			.count();
		assertThat(tables).as("tables of limitations in %s", page).isLessThanOrEqualTo(1);
	}

	private static void assertWithin(String subject, long words, long budget) {
		assertThat(words).withFailMessage(TOO_LONG, subject, words, budget).isLessThanOrEqualTo(budget);
	}

	private static Properties budgets() throws IOException {
		return PropertiesLoaderUtils.loadProperties(new FileSystemResource(BUDGETS));
	}

	private static String name(String page) {
		return page.replace(".adoc", "");
	}

	private static long words(String page) throws IOException {
		return WORD.matcher(read(page)).results().count();
	}

	private static String read(String page) throws IOException {
		return Files.readString(PAGES.resolve(page));
	}

}
