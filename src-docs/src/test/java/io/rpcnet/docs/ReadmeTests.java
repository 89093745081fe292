package io.rpcnet.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the README's tutorial lists the sources of {@code sample-greeter} verbatim.
 * That module compiles and runs them.
 */
class ReadmeTests {

	private static final Path SOURCES = Path.of("../sample-greeter/src/main");

	@ParameterizedTest
	@CsvSource(textBlock = """
			java, java/demo/greeter/Greeter.java
			java, java/demo/greeter/GreeterService.java
			java, java/demo/greeter/GreeterApplication.java
			yaml, resources/application.yml
			java, java/demo/caller/CallerApplication.java
			yaml, resources/caller.yml
			""")
	void listingMatchesTheSample(String language, String file) throws IOException {
		String listing = "```%s\n%s```".formatted(language, Files.readString(SOURCES.resolve(file)));
		assertThat(Files.readString(Path.of("../README.md")).contains(listing))
			.withFailMessage("README.md must contain %s verbatim:%n%s", SOURCES.resolve(file), listing)
			.isTrue();
	}

}
