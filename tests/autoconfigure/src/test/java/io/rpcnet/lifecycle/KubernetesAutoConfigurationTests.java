package io.rpcnet.lifecycle;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.rpcnet.service.RpcServiceAutoConfiguration;
import io.rpcnet.transport.RpcServer;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KubernetesAutoConfiguration}.
 */
@ExtendWith(OutputCaptureExtension.class)
class KubernetesAutoConfigurationTests {

	private static final String WARNING = "without a web server";

	private static final AutoConfigurations CONFIGURATIONS = AutoConfigurations.of(SslAutoConfiguration.class,
			RpcServiceAutoConfiguration.class, TransportAutoConfiguration.class, KubernetesAutoConfiguration.class);

	private static final String[] NODE = { "rpcnet.server.enabled=true", "rpcnet.server.ssl.enabled=false",
			"rpcnet.server.address=127.0.0.1", "rpcnet.server.port=0" };

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(CONFIGURATIONS)
		.withInitializer(KubernetesAutoConfigurationTests::runInPod);

	@Test
	void whenNodeHasNoWebServerThenNamesTheDependency(CapturedOutput output) {
		this.contextRunner.withPropertyValues(NODE)
			.run((context) -> assertThat(output).containsOnlyOnce(WARNING)
				.contains("org.springframework.boot:spring-boot-starter-webflux"));
	}

	@Test
	void whenStarterIsUnusedThenLogsNothing(CapturedOutput output) {
		this.contextRunner.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void whenNodeRunsElsewhereThenLogsNothing(CapturedOutput output) {
		this.contextRunner.withPropertyValues(NODE)
			.withPropertyValues("spring.main.cloud-platform=none")
			.run((context) -> assertThat(context).hasSingleBean(RpcServer.class));
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void whenNodeIsAWebApplicationThenLogsNothing(CapturedOutput output) {
		new WebApplicationContextRunner().withConfiguration(CONFIGURATIONS)
			.withInitializer(KubernetesAutoConfigurationTests::runInPod)
			.withPropertyValues(NODE)
			.run((context) -> assertThat(context).hasSingleBean(RpcServer.class));
		assertThat(output).doesNotContain(WARNING);
	}

	private static void runInPod(ConfigurableApplicationContext context) {
		String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
		context.getEnvironment()
			.getPropertySources()
			.replace(name, new SystemEnvironmentPropertySource(name,
					Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", "443")));
	}

}
