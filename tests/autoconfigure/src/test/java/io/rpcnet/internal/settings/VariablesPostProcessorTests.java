package io.rpcnet.internal.settings;

import java.util.Map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link VariablesPostProcessor}.
 */
class VariablesPostProcessorTests {

	@ParameterizedTest
	@CsvSource({ "RPCNET_SERVER_SSL_BUNDLE, '', rpcnet.server.ssl.bundle, node",
			"RPCNET_SERVER_PORT, tcp://10.0.0.1:7945, rpcnet.server.port, 8080",
			"RPCNET_SERVER_PORT, 9090, rpcnet.server.port, 9090", "RPCNET_SHOP_NOTE, '', rpcnet.shop.note, ''",
			"RPCNET_DIRECTOR_PORT, tcp://10.0.0.1:7945, rpcnet.director.port, tcp://10.0.0.1:7945" })
	void variableThatSetsNothingLeavesWhatFilesSay(String name, String value, String key, String seen) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.replace(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, new SystemEnvironmentPropertySource(
					StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, Map.of(name, value)));
		SpringApplication application = new SpringApplication(Object.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		application.setEnvironment(environment);
		application.setDefaultProperties(Map.of("rpcnet.server.ssl.bundle", "node", "rpcnet.server.port", "8080",
				"rpcnet.shop.note", "from a file", "spring.main.banner-mode", "off"));
		try (ConfigurableApplicationContext context = application.run()) {
			assertThat(context.getEnvironment().getProperty(key)).isEqualTo(seen);
			assertThat(context.getEnvironment().getProperty(name)).isEqualTo(value);
		}
	}

}
