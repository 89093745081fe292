package io.rpcnet.internal.settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link JarModePostProcessor}.
 */
@ExtendWith(OutputCaptureExtension.class)
class JarModePostProcessorTests {

	@Test
	void whenJarModeWasIgnoredThenStartupFailsWithTheRightCommand(CapturedOutput output) {
		TestPropertyValues.of("jarmode=rpcnet")
			.applyToSystemProperties(
					() -> assertThatRuntimeException().isThrownBy(() -> SpringApplication.run(Object.class)));
		assertThat(output).contains("java -cp \"lib/*\" io.rpcnet.cli.RpcNetCommand");
	}

}
