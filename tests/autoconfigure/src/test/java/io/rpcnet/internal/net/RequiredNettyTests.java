package io.rpcnet.internal.net;

import org.junit.jupiter.api.Test;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.context.FilteredClassLoader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link RequiredNetty}.
 */
class RequiredNettyTests {

	@Test
	void versionOfSpringBootIsGoodEnough() {
		assertThatNoException().isThrownBy(() -> RequiredNetty.check(null));
	}

	@Test
	void whenClassesOfNewerVersionAreMissingThenSaysWhichIsThereAndWhatToSet() {
		ClassLoader older = new FilteredClassLoader("io.netty.channel.IoHandlerFactory");
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> RequiredNetty.check(older))
			.withMessageContaining("Netty 4.2")
			.withMessageContaining("netty-transport 4.")
			.satisfies((failure) -> assertThat(failure.analysis().getAction()).contains("'netty.version'"));
	}

}
