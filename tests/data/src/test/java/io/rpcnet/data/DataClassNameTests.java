package io.rpcnet.data;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import io.rpcnet.ClassNames;
import io.rpcnet.Classpath;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Resolves the {@link ClassNames} of the libraries that this module adds.
 */
class DataClassNameTests {

	@Test
	void eachNameResolves() throws IOException {
		assertThat(ClassNames.checkedIn("tests/data")).isNotEmpty().allMatch(new Classpath()::contains);
	}

}
