package io.rpcnet.internal.condition;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;

import io.rpcnet.RpcService;
import io.rpcnet.audit.AuditTrailAutoConfiguration;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.cluster.ClusterAutoConfiguration;
import io.rpcnet.lifecycle.LifecycleAutoConfiguration;
import io.rpcnet.settings.SettingsAutoConfiguration;
import io.rpcnet.snapshot.SnapshotAutoConfiguration;
import io.rpcnet.tls.RpcCertificates;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for applications that have no {@code rpcnet} property, or get them late.
 */
class UnusedStarterTests {

	private static final String CLUSTER = ClusterAutoConfiguration.class.getName();

	private static final Map<String, Object> NODE = Map.of("rpcnet.server.port", 0, "rpcnet.server.address",
			"127.0.0.1", "rpcnet.server.ssl.enabled", false, "rpcnet.cluster.port", 0, "rpcnet.cluster.address",
			"127.0.0.1", "rpcnet.cluster.ssl.enabled", false);

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner();

	@Test
	void whenStarterIsUnusedThenReportExplainsWhyAndClientBeansRemain() {
		this.contextRunner.withUserConfiguration(Application.class).run((context) -> {
			assertThat(context).hasSingleBean(RpcClientFactory.class)
				.hasSingleBean(RpcBroadcast.class)
				.hasSingleBean(RpcCertificates.class);
			assertThat(report(context).getConditionAndOutcomesBySource().get(CLUSTER)).singleElement()
				.satisfies((entry) -> assertThat(entry.getOutcome().getMessage()).contains("no RPC listener"));
		});
	}

	@Test
	void whenServiceHasNoPropertyThenFailureNamesTheBundle() {
		this.contextRunner.withUserConfiguration(Application.class, Service.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("rpcnet.server.ssl.bundle"));
	}

	@Test
	@Tag("slow")
	void whenPropertiesArriveLateThenNodeHasTheSameBeans() {
		ApplicationContextRunner node = this.contextRunner.withUserConfiguration(Application.class, Service.class);
		// This auto-configuration only applies to properties that are set early
		node.withPropertyValues("spring.autoconfigure.exclude=" + SettingsAutoConfiguration.class.getName())
			.withInitializer(UnusedStarterTests::addProperties)
			.run((early) -> node
				.withInitializer((context) -> context.getBeanFactory()
					.registerSingleton("late", (BeanFactoryPostProcessor) (beans) -> addProperties(context)))
				.run((late) -> {

					assertThat(beans(late)).containsExactlyInAnyOrderElementsOf(beans(early)).contains(CLUSTER);
					assertThat(report(late).getConditionAndOutcomesBySource().get(CLUSTER).isFullMatch()).isTrue();
				}));
	}

	@Test
	void whenApplicationDefinesMembershipThenOnlyExcludedAutoConfigurationsAreMissing() {
		this.contextRunner.withUserConfiguration(WithoutAudit.class)
			.withBean(FixedMembership.class)
			.withPropertyValues("spring.autoconfigure.exclude=" + SnapshotAutoConfiguration.class.getName())
			.run((context) -> assertThat(context).hasSingleBean(LifecycleAutoConfiguration.class)
				.doesNotHaveBean(AuditTrailAutoConfiguration.class)
				.doesNotHaveBean(SnapshotAutoConfiguration.class));
	}

	private static void addProperties(ConfigurableApplicationContext context) {
		context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("node", NODE));
	}

	private static List<String> beans(ApplicationContext context) {
		return List.of(context.getBeanDefinitionNames());
	}

	private static ConditionEvaluationReport report(ConfigurableApplicationContext context) {
		return ConditionEvaluationReport.get(context.getBeanFactory());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = AuditTrailAutoConfiguration.class)
	static class WithoutAudit {

	}

	@Configuration(proxyBeanMethods = false)
	static class Service {

		@Bean
		Greeter greeter() {
			return new GreeterService();
		}

	}

	interface Greeter {

		String greet(String name);

	}

	@RpcService
	static class GreeterService implements Greeter {

		@Override
		public String greet(String name) {
			return "Hello " + name;
		}

	}

}
