package io.rpcnet.internal.page;

import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PageRuntimeHints}.
 */
class PageRuntimeHintsTests {

	private static final String DIRECTORY = "io/rpcnet/internal/cli/page/";

	@Test
	void everyResourceOfThePageIsRegistered() throws Exception {
		RuntimeHints hints = new RuntimeHints();
		new PageRuntimeHints().registerHints(hints, null);
		assertThat(new PathMatchingResourcePatternResolver().getResources("classpath*:" + DIRECTORY + "*.*"))
			.extracting(Resource::getFilename)
			.contains("page.html", "runbooks.adoc")
			.filteredOn((name) -> !name.endsWith(".class"))
			.allMatch((name) -> RuntimeHintsPredicates.resource().forResource(DIRECTORY + name).test(hints));
	}

}
