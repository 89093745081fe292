package io.rpcnet;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.util.ClassUtils;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that our beans do not compete with those of an application: its only bean of a
 * type is injected everywhere, unless the type is ours.
 */
@Tag("slow")
class InjectionTests {

	private static final String OURS = "io.rpcnet.";

	// Spring calls all beans of these types, and Boot, Micrometer and others collect them
	private static final Set<String> COLLECTED = Set.of("AutoCloseable", "Lifecycle", "SmartLifecycle", "Phased",
			"Ordered", "ApplicationListener", "InitializingBean", "SmartInitializingSingleton",
			"BeanFactoryPostProcessor", "ConfigurationPropertiesBindHandlerAdvisor", "SslBundleRegistrar",
			"HealthContributor", "HealthIndicator", "HealthEndpointGroupsPostProcessor", "MeterBinder",
			"HandlerExceptionResolver", "WebExceptionHandler");

	// Each is the reason why the application's own bean is injected all the same
	private static final Map<String, String> OTHERWISE = Map.of("rpcMeterClock",
			"is only there where the application has no clock", "rpcDiscoveryClient",
			"Spring Cloud's composite is primary", "rpcReactiveDiscoveryClient", "Spring Cloud's composite is primary",
			"rpcDevelopmentExpressions", "wraps the application's");

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void applicationsOwnBeanIsTheOnlyCandidate(WebApplicationType type, @TempDir Path certificates) {
		try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Shop.class).web(type)
			.run("--server.port=0", "--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0",
					"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.port=0", "--rpcnet.dev.enabled=true",
					"--rpcnet.dev.directory=" + certificates, "--management.endpoints.web.exposure.include=*",
					"--rpcnet.security.default-rule=authenticated")) {
			ConfigurableListableBeanFactory beans = application.getBeanFactory();
			Map<String, Set<String>> candidates = new TreeMap<>();
			for (String name : beans.getBeanDefinitionNames()) {
				if (isOurs(name, beans) && !OTHERWISE.containsKey(name)) {
					candidates.put(name, foreignTypes(beans.getType(name)));
				}
			}
			assertThat(candidates).hasSizeGreaterThan(20);
			candidates.values().removeIf(Set::isEmpty);
			assertThat(candidates).isEmpty();
		}
	}

	private static boolean isOurs(String name, ConfigurableListableBeanFactory beans) {
		AbstractBeanDefinition bean = (AbstractBeanDefinition) beans.getMergedBeanDefinition(name);
		String factory = bean.getFactoryBeanName();
		String origin = (factory != null) ? beans.getType(factory).getName() : String.valueOf(bean.getBeanClassName());
		return origin.startsWith(OURS) && !origin.startsWith(InjectionTests.class.getName())
				&& bean.isAutowireCandidate() && bean.isDefaultCandidate() && !bean.isFallback();
	}

	private static Set<String> foreignTypes(Class<?> type) {
		Set<Class<?>> types = new HashSet<>(ClassUtils.getAllInterfacesForClassAsSet(type));
		for (Class<?> each = type; each != null; each = each.getSuperclass()) {
			types.add(each);
			types.addAll(Arrays.asList(each.getInterfaces()));
		}
		types.removeAll(List.of(Object.class, Record.class));
		return types.stream()
			.filter((each) -> !each.getName().startsWith(OURS) && !COLLECTED.contains(each.getSimpleName()))
			.map(Class::getName)
			.collect(Collectors.toSet());
	}

	@EnableAutoConfiguration
	@Import({ Greeter.class, Rows.class })
	static class Shop {

		@Bean
		Scheduler jdbcScheduler() {
			return Schedulers.newBoundedElastic(1, 1, "jdbc");
		}

	}

	record Rows(Scheduler scheduler) {

	}

	interface Greeting {

		String greet(String name);

	}

	@RpcService
	static class Greeter implements Greeting {

		@Override
		public String greet(String name) {
			return "Hello " + name;
		}

	}

}
