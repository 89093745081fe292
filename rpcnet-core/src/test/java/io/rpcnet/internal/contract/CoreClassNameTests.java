package io.rpcnet.internal.contract;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import io.rpcnet.ClassNames;
import io.rpcnet.Classpath;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Resolves the {@link ClassNames} of the libraries that this module adds.
 */
class CoreClassNameTests {

	@Test
	void eachNameResolves() throws IOException {
		assertThat(ClassNames.checkedIn("rpcnet-core")).isNotEmpty().allMatch(new Classpath()::contains);
	}

}
