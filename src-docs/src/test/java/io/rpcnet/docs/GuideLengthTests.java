package io.rpcnet.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the guide stays short. Only prose counts: not listings, comments or
 * generated tables.
 */
class GuideLengthTests {

	private static final int MAX_TOTAL_WORDS = 46_000;

	private static final Path PAGES = Path.of("src/docs/asciidoc");

	private static final Pattern NO_PROSE = Pattern.compile("""
			(?msx)
			  ^(\\[source[^\\n]*\\n)?----$ .*? ^----$                  # a listing
			| ^//\\ properties\\ .*? ^\\|===$ .*? ^\\|===$             # a table of properties
			| ^//\\ startup-warnings$ .*? ^\\|===$ .*? ^\\|===$        # the table of warnings
			| ^//[^\\n]*                                            # a comment
			""");

	private static final Pattern WORD = Pattern.compile("\\S+");

	private static final Pattern LIMITATIONS = Pattern.compile("(?ms)^\\[#[\\w-]*limitations]$.*?(?=^\\[#|\\z)");

	private static final Pattern TABLE = Pattern.compile("(?ms)^\\|===$.*?^\\|===$");

	private static final String TOO_LONG = """
			The guide has %d words of prose, but the limit is %d. Do not compress sentences: remove a \
			repetition, or move a rare rule to the Javadoc. See "The guide" in CONTRIBUTING.md.""";

	@Test
	void proseIsWithinTheLimit() throws IOException {
		long total = 0;
		for (String page : GuideTests.pages().toList()) {
			total += wordsOfProse(read(page));
		}
		assertThat(total).withFailMessage(TOO_LONG, total, MAX_TOTAL_WORDS).isLessThanOrEqualTo(MAX_TOTAL_WORDS);
	}

	@Test
	void listingsCommentsAndGeneratedTablesAreNotProse() {
		assertThat(wordsOfProse("""
				one
				// copy of a file
				[source,java]
				----
				code
				----
				two
				// properties rpcnet.client
				|===
				| property
				|===
				three
				// startup-warnings
				|===
				| warning
				|===
				four
				""")).isEqualTo(4);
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

	private static long wordsOfProse(String page) {
		return WORD.matcher(NO_PROSE.matcher(page).replaceAll("")).results().count();
	}

	private static String read(String page) throws IOException {
		return Files.readString(PAGES.resolve(page));
	}

}
