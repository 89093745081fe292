package io.rpcnet.internal.security;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the estimated size of verified tokens is close to the heap that they take.
 */
@Tag("slow")
class HeapSizeTests {

	// Runs in its own JVM, because other tests use the heap of this one
	@ParameterizedTest
	@CsvSource({ "groups, 200, 300", "permissions, 200, 150", "scope, 3, 1500" })
	void whenTokensAreKnownThenTheirSizeIsThatOfTheHeap(String claim, String values, String tokens) throws Exception {
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dlogging.level.root=OFF", "-cp",
				System.getProperty("java.class.path"), HeapOfTokens.class.getName(), claim, values, tokens)
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(output).matches("[0-9.]+\\s*");
		assertThat(Double.parseDouble(output)).isBetween(0.7, 1.5);
	}

}
