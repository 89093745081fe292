package io.rpcnet.settings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

import io.rpcnet.client.RpcClientAutoConfiguration;
import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.internal.settings.UnknownSettingsPostProcessor;
import io.rpcnet.transport.ServerProperties;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SettingsAutoConfiguration}.
 */
@ExtendWith(OutputCaptureExtension.class)
class SettingsAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SettingsAutoConfiguration.class, SslAutoConfiguration.class,
				TransportAutoConfiguration.class, RpcClientAutoConfiguration.class));

	@Test
	void whenNothingIsSetThenNothingIsThere() {
		this.contextRunner
			.run((context) -> assertThat(context).doesNotHaveBean(ConfigurationPropertiesBindHandlerAdvisor.class)
				.doesNotHaveBean(UnknownSettingsPostProcessor.class));
	}

	@Test
	void nativeImageKeepsTheListOfRemovedProperties() {
		RuntimeHints hints = new RuntimeHints();
		for (Class<? extends RuntimeHintsRegistrar> registrar : SettingsAutoConfiguration.class
			.getAnnotation(ImportRuntimeHints.class)
			.value()) {
			BeanUtils.instantiateClass(registrar).registerHints(hints, null);
		}
		assertThat(hints).matches(RuntimeHintsPredicates.resource()
			.forResource("META-INF/additional-spring-configuration-metadata.json"));
	}

	@Test
	void emptyValueIsNone() {
		this.contextRunner
			.withPropertyValues("rpcnet.server.ssl.bundle=", "rpcnet.server.max-connections=${none:}",
					"rpcnet.client.timeout=")
			.run((context) -> {
				assertThat(context.getBean(ServerProperties.class).ssl().bundle()).isNull();
				assertThat(context.getBean(ServerProperties.class).maxConnections()).isEqualTo(10_000);
				assertThat(context.getBean(RpcClientProperties.class).timeout()).hasSeconds(10);
			});
	}

	@Test
	void emptyValueOfTheApplicationsOwnSettingsStays() {
		this.contextRunner.withUserConfiguration(ShopConfiguration.class)
			.withPropertyValues("rpcnet.shop.note=")
			.run((context) -> assertThat(context.getBean("shop")).isEqualTo(Map.of("note", "")));
	}

	@ParameterizedTest
	@CsvSource({ "rpcnet.client.timeout, 5", "rpcnet.client.contracts.orders.timeout, 5",
			"rpcnet.client.contracts.orders.methods.place.timeout, 30", "rpcnet.server.idle-timeout, 900",
			"rpcnet.client.keepalive-max-lifetime, 120" })
	void timeThatWasMeantInSecondsIsToldOf(String key, String value, CapturedOutput output) {
		this.contextRunner.withPropertyValues(key + "=" + value)
			.run((context) -> assertThat(output).containsOnlyOnce("'%s'".formatted(key))
				.contains("'%ss'".formatted(value)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "rpcnet.client.timeout", "rpcnet.client.contracts.orders.timeout" })
	void timeThatIsANumberInYamlIsToldOf(String key, CapturedOutput output) throws IOException {
		PropertySource<?> yaml = new YamlPropertySourceLoader()
			.load("yaml", new ByteArrayResource((key + ": 30").getBytes(StandardCharsets.UTF_8)))
			.get(0);
		this.contextRunner.withInitializer((context) -> context.getEnvironment().getPropertySources().addFirst(yaml))
			.run((context) -> assertThat(output).containsOnlyOnce("'%s' has no unit".formatted(key)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "5s", "5ms", "100", "PT5S", "106751991167d" })
	void timeThatIsMeantAsItIsWrittenIsNot(String value, CapturedOutput output) {
		this.contextRunner.withPropertyValues("rpcnet.client.timeout=" + value)
			.run((context) -> assertThat(output).doesNotContain("rpcnet.client.timeout"));
	}

	@Test
	void unknownPropertyIsReportedButNotOneOfTheApplication(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(ShopConfiguration.class)
			.withPropertyValues("rpcnet.client.timeot=1", "rpcnet.shop.note=x")
			.run((context) -> assertThat(output).containsOnlyOnce("[unknown-property:")
				.contains("[unknown-property:rpcnet.client.timeot]"));
	}

	@Configuration(proxyBeanMethods = false)
	static class ShopConfiguration {

		@Bean
		@ConfigurationProperties("rpcnet.shop")
		Map<String, String> shop() {
			return new HashMap<>();
		}

	}

}
