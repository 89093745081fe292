package io.rpcnet.kotlin;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import io.rpcnet.ClassNames;
import io.rpcnet.Classpath;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Resolves the {@link ClassNames} of the libraries that this module adds.
 */
class KotlinClassNameTests {

	@Test
	void eachNameResolves() throws IOException {
		assertThat(ClassNames.checkedIn("tests/kotlin")).isNotEmpty().allMatch(new Classpath()::contains);
	}

}
