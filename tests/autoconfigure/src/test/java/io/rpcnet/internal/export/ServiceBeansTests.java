package io.rpcnet.internal.export;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.CustomScopeConfigurer;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.service.RpcServiceAutoConfiguration;
import io.rpcnet.settings.StartupCheckAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for the beans that are exported.
 */
@ExtendWith(OutputCaptureExtension.class)
class ServiceBeansTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(RpcServiceAutoConfiguration.class, StartupCheckAutoConfiguration.class))
		.withPropertyValues("rpcnet.server.ssl.enabled=false");

	@Test
	void whenServiceHasAScopedProxyThenEachCallReachesTheBeanOfTheScope() {
		ConfigurableApplicationContext server = this.nodes.start(Scoped.class);
		this.nodes.join("one", server, Map.of(), "beans.Counter");
		Counter counter = server.getBean(RpcClientFactory.class).create(Counter.class);
		assertThat(List.of(counter.next(), counter.next())).containsExactly(1, 2);
		server.getBeanFactory().destroyScopedBean("scopedTarget.counter");
		assertThat(counter.next()).isOne();
	}

	@Test
	void whenBeanMethodIsAnnotatedThenWhatItReturnsIsExported(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(Annotated.class).run((context) -> {
			assertThat(exported(context)).containsExactly("beans.Counter");
			assertThat(output).doesNotContain("cannot be called");
		});
	}

	@Test
	void whenBeanMethodReturnsTheContractThenWhatItMakesIsExported(CapturedOutput output) {
		for (Class<?> application : List.of(Making.class, Calling.class)) {
			this.contextRunner.withUserConfiguration(application).run((context) -> {
				assertThat(exported(context)).containsExactly("beans.Counter");
				assertThat(output).doesNotContain("cannot be called");
			});
		}
	}

	@Test
	void whenBeanMethodMakesAClientThenNothingListens() {
		this.contextRunner.withUserConfiguration(Client.class)
			.run((context) -> assertThat(context).doesNotHaveBean(RouteTable.class));
	}

	@Test
	void whenBeanMethodHidesTheAnnotationThenWarns(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(Hiding.class).run((context) -> {
			assertThat(context).doesNotHaveBean(RouteTable.class);
			assertThat(output).contains("'counter'", CountingService.class.getName());
		});
	}

	@Test
	void whenPostProcessorRegistersTheOnlyServiceThenWarnsUntilListenerIsEnabled(CapturedOutput output) {
		BeanDefinitionRegistryPostProcessor registrar = (registry) -> registry.registerBeanDefinition("late",
				new RootBeanDefinition(CountingService.class));
		ApplicationContextRunner runner = this.contextRunner.withBean(BeanDefinitionRegistryPostProcessor.class,
				() -> registrar);
		runner.withPropertyValues("rpcnet.server.enabled=true")
			.run((context) -> assertThat(exported(context)).containsExactly("beans.Counter"));
		assertThat(output).doesNotContain("cannot be called");
		runner.run((context) -> assertThat(output).contains("'late' cannot be called", "'rpcnet.server.enabled=true'"));
	}

	@Test
	void whenNothingIsToBeExportedThenNothingIsHidden(CapturedOutput output) {
		for (String setting : List.of("rpcnet.node.role=client", "rpcnet.server.enabled=false")) {
			this.contextRunner.withUserConfiguration(Hiding.class)
				.withPropertyValues(setting)
				.run((context) -> assertThat(output).doesNotContain("cannot be called"));
		}
	}

	private static List<String> exported(AssertableApplicationContext context) {
		return context.getBean(RouteTable.class)
			.allContracts()
			.stream()
			.map(Contract::name)
			.filter((name) -> !name.startsWith("rpcnet."))
			.toList();
	}

	@RpcContract(name = "beans.Counter")
	public interface Counter {

		int next();

	}

	@RpcService
	public static class CountingService implements Counter {

		private int last;

		@Override
		public int next() {
			return ++this.last;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Scoped {

		@Bean
		@Scope(scopeName = "refreshed", proxyMode = ScopedProxyMode.TARGET_CLASS)
		CountingService counter() {
			return new CountingService();
		}

		@Bean
		static CustomScopeConfigurer scopes() {
			CustomScopeConfigurer configurer = new CustomScopeConfigurer();
			configurer.addScope("refreshed", new RefreshedScope());
			return configurer;
		}

	}

	/**
	 * Keeps its beans until they are removed, as the refresh scope of Spring Cloud does.
	 */
	static class RefreshedScope implements org.springframework.beans.factory.config.Scope {

		private final Map<String, Object> beans = new ConcurrentHashMap<>();

		@Override
		public Object get(String name, ObjectFactory<?> factory) {
			return this.beans.computeIfAbsent(name, (key) -> factory.getObject());
		}

		@Override
		public Object remove(String name) {
			return this.beans.remove(name);
		}

		@Override
		public void registerDestructionCallback(String name, Runnable callback) {
			// Its beans have nothing to close
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Annotated {

		@Bean
		@RpcService
		Counter counter() {
			return () -> 1;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Making {

		@Bean
		Counter counter() {
			return new CountingService();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Calling {

		@Bean
		static Counter counter() {
			return make();
		}

		private static CountingService make() {
			return new CountingService();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Client {

		@Bean
		Counter counter() {
			return mock(Counter.class);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Hiding {

		@Bean
		Counter counter() {
			Supplier<Counter> maker = CountingService::new;
			return maker.get();
		}

	}

}
