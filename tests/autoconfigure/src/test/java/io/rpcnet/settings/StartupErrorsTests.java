package io.rpcnet.settings;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.module.SimpleModule;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for the findings that prevent an application from starting.
 */
class StartupErrorsTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@Test
	void oneFailureListsAllErrorsBeforeAnyServerStarts() {
		List<ApplicationEvent> events = new CopyOnWriteArrayList<>();
		Throwable failure = catchThrowable(() -> this.nodes.webServer()
			.start(Faulty.class, (builder) -> builder.sources(Shop.class).listeners(events::add)));
		assertThat(analysis(failure).getDescription()).endsWith("""
				- No fix [hidden-field:Owner's[0]]
				- First [lost-property:a]
				- Second [lost-property:b]
				    shop:
				      safe: true""".indent(1).stripTrailing());
		assertThat(events).isNotEmpty().noneMatch(WebServerInitializedEvent.class::isInstance);
	}

	@Test
	void suggestedYamlAcknowledgesTheErrorsAndKeepsWhatWasIgnored() throws Exception {
		String action = analysis(catchThrowable(
				() -> this.nodes.start(Faulty.class, "--rpcnet.warnings.ignore=plaintext,lost-property:a")))
			.getAction();
		byte[] yaml = action.substring(action.indexOf("  rpcnet:")).getBytes(StandardCharsets.UTF_8);
		StandardEnvironment pasted = new StandardEnvironment();
		new YamlPropertySourceLoader().load("pasted", new ByteArrayResource(yaml))
			.forEach(pasted.getPropertySources()::addFirst);
		assertThat(this.nodes
			.start(Faulty.class, (builder) -> builder.sources(Shop.class).environment(pasted),
					"--rpcnet.warnings.fail=true")
			.isRunning()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(classes = { EarlyCaller.class, LossyCaller.class })
	void applicationWithAnErrorSendsNoCall(Class<?> caller) {
		ConfigurableApplicationContext shop = this.nodes.start(Shop.class);
		assertThatRuntimeException().isThrownBy(() -> call(shop, caller))
			.havingRootCause()
			.withMessageContaining("[lost-property");
		assertThat(shop.getBean(Shop.class).sales).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(classes = { ModuleCaller.class, WebCaller.class })
	void beanThatTheChecksNeedCanCall(Class<?> caller) {
		ConfigurableApplicationContext shop = this.nodes.start(Shop.class);
		this.nodes.webServer();
		call(shop, caller);
		assertThat(shop.getBean(Shop.class).sales).containsExactly("tea");
	}

	@Test
	void errorAfterStartupIsThrownAtOnceAndAffectsNothingElse() {
		StartupWarnings warnings = this.nodes.start(Shop.class).getBean(StartupWarnings.class);
		assertThatExceptionOfType(FailureAnalyzedException.class)
			.isThrownBy(() -> warnings.run(() -> StartupWarning.LOST_PROPERTY.fail("Late")))
			.withMessageContaining("Late [lost-property]");
		warnings.requireNoErrors();
	}

	private void call(ConfigurableApplicationContext shop, Class<?> caller) {
		this.nodes.start(caller, "--rpcnet.client.ssl.enabled=false", "--rpcnet.client.timeout=60s",
				"--rpcnet.client.contracts[shop.Till].addresses=" + shop.getBean(RpcServer.class).advertisedAddress());
	}

	private static FailureAnalysis analysis(Throwable failure) {
		return ((FailureAnalyzedException) NestedExceptionUtils.getMostSpecificCause(failure)).analysis();
	}

	@RpcContract(name = "shop.Till")
	interface Till {

		int sell(String article);

	}

	@RpcService
	@EnableAutoConfiguration
	static class Shop implements Till {

		private final List<String> sales = new CopyOnWriteArrayList<>();

		@Override
		public int sell(String article) {
			this.sales.add(article);
			return this.sales.size();
		}

	}

	@EnableAutoConfiguration
	static class Faulty implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			StartupWarning.LOST_PROPERTY.failFor("b", "{}\nshop:\n  safe: true", "Second");
			StartupWarning.HIDDEN_FIELD.failFor("Owner's[0]", "No fix");
			StartupWarning.LOST_PROPERTY.failFor("a", "{}\nshop:\n  safe: true", "First");
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Till.class)
	static class EarlyCaller {

		@Bean
		InitializingBean firstSale(@RpcClient Till till) {
			StartupWarning.LOST_PROPERTY.fail("Lost");
			return () -> till.sell("tea");
		}

	}

	@RpcContract(name = "shop.Till")
	interface LossyTill extends Till {

		void scan(Article article);

	}

	public static class Article {

		private String name;

		public void setName(String name) {
			this.name = name;
		}

	}

	@EnableAutoConfiguration
	static class LossyCaller {

		LossyCaller(@RpcClient LossyTill till) {
			till.sell("tea");
		}

	}

	@EnableAutoConfiguration
	static class ModuleCaller {

		@Bean
		SimpleModule module(@RpcClient Till till) {
			return new SimpleModule("sales" + till.sell("tea"));
		}

	}

	@EnableAutoConfiguration
	static class WebCaller implements WebMvcConfigurer {

		WebCaller(@RpcClient Till till) {
			till.sell("tea");
		}

	}

}
