package io.rpcnet.director;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DirectorPropertiesReader}.
 */
@ExtendWith(OutputCaptureExtension.class)
class DirectorPropertiesReaderTests {

	@ParameterizedTest
	@CsvSource({ "'', true", "0, false", "1, false" })
	void directorWithAttachedWorkersNamesMinWorkersUnlessItIsSet(String value, boolean warns, CapturedOutput output) {
		MockEnvironment environment = new MockEnvironment().withProperty("rpcnet.director.attach.shop", "shop.*")
			.withProperty("rpcnet.cluster.readiness.min-workers", value);
		new DirectorPropertiesReader(Binder.get(environment).bindOrCreate("rpcnet.director", DirectorProperties.class))
			.attach(environment);
		assertThat(output.getAll().contains("min-workers")).isEqualTo(warns);
	}

}
