package io.rpcnet.http;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.servlet.function.RouterFunction;
import reactor.core.publisher.Flux;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.settings.StartupCheckAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RpcHttpAutoConfiguration}.
 */
@ExtendWith(OutputCaptureExtension.class)
class RpcHttpAutoConfigurationTests {

	private final ApplicationContextRunner withoutServices = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(RpcHttpAutoConfiguration.class, StartupCheckAutoConfiguration.class));

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().webServer();

	@Test
	void isOffByDefault() throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class, "--rpcnet.http.anonymous=*");
		assertThat(Stream.of(node.getBeanDefinitionNames()).map(node::getType))
			.filteredOn((type) -> type != null && type.getPackageName().matches("io\\.rpcnet\\.(internal\\.)?http"))
			.allMatch((type) -> type.getName().startsWith(getClass().getName()));
		assertThat(node.getBeanNamesForType(RouterFunction.class)).isEmpty();
		assertThat(post(node, "/rpc/shop.Stock/v1/count").statusCode()).isEqualTo(404);
	}

	@Test
	void emptyListTurnsItOff() {
		this.withoutServices.withPropertyValues("rpcnet.http.contracts=")
			.run((context) -> assertThat(context).doesNotHaveBean(HttpSettings.class));
	}

	@Test
	void offersContractsOfApplicationUnderConfiguredPath(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class, "--rpcnet.http.contracts[0]=*",
				"--rpcnet.http.anonymous=*", "--rpcnet.http.path=/api/calls/");
		assertThat(post(node, "/api/calls/shop.Stock/v1/count").body()).isEqualTo("3");
		assertThat(post(node, "/rpc/shop.Stock/v1/count").statusCode()).isEqualTo(404);
		assertThat(node.getBean(RouteTable.class).allContracts()).map(Contract::name)
			.filteredOn(Contract::isBuiltIn)
			.isNotEmpty()
			.allSatisfy((name) -> assertThat(post(node, "/api/calls/" + name + "/v1/any").body())
				.contains("does not exist, or 'rpcnet.http.contracts' does not list it"));
		assertThat(output).contains("Offering [shop.Stock] over HTTP at /api/calls")
			.containsOnlyOnce("Not offering [reserve, restock] of 'shop.Stock'")
			.doesNotContain("matches no contract", "rejected with 401", "has no effect", "time out after");
	}

	@Test
	void whenMethodDeclaresALongerTimeoutThanHttpCallsGetThenWarns(CapturedOutput output) {
		this.nodes.start(Shop.class, "--rpcnet.http.contracts=*", "--rpcnet.client.timeout=9s");
		assertThat(output).contains("HTTP calls to [shop.Stock.count] time out after 9000 ms");
	}

	@Test
	@Tag("slow")
	void warnsAboutMistakesInConfiguration(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class,
				"--rpcnet.http.contracts=shop.Stock,shop.stock,rpcnet.*", "--rpcnet.http.anonymous=public.*");
		assertThat(output)
			.contains("'rpcnet.*' in 'rpcnet.http.contracts' matches no contract",
					"'public.*' in 'rpcnet.http.anonymous' matches no contract",
					"The most similar contract is 'shop.Stock'",
					"HTTP calls will be rejected with 401, because this node cannot authenticate callers")
			.doesNotContain("Anonymous HTTP callers");
		assertThat(post(node, "/rpc/shop.Stock/v1/count").statusCode()).isEqualTo(401);
	}

	@Test
	void issuerClosesNoAnonymousContract(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class, "--rpcnet.http.contracts=*",
				"--rpcnet.http.anonymous=*",
				"--spring.security.oauth2.resourceserver.jwt.jwk-set-uri=http://127.0.0.1:1/keys");
		assertThat(post(node, "/rpc/shop.Stock/v1/count").body()).isEqualTo("3");
		assertThat(output).contains("every authenticated caller may call").doesNotContain("Anonymous HTTP callers");
	}

	@Test
	@Tag("slow")
	void whenDefaultRuleClosesAnAnonymousContractThenWarns(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class, "--rpcnet.http.contracts=*",
				"--rpcnet.http.anonymous=*", "--rpcnet.security.default-rule=deny");
		assertThat(output).contains("Anonymous HTTP callers cannot call [shop.Stock.count, ");
		assertThat(post(node, "/rpc/shop.Stock/v1/count").statusCode()).isEqualTo(403);
	}

	@Test
	@Tag("slow")
	void directorWarnsOnlyAboutTokens(CapturedOutput output) {
		try (NodesExtension cluster = NodesExtension.withGossip().webServer()) {
			cluster.start(Bare.class, "--rpcnet.node.role=director", "--rpcnet.director.forward=shop.*",
					"--rpcnet.http.contracts=shop.*");
		}
		assertThat(output).contains("rejected with 401, because this director cannot verify tokens")
			.doesNotContain("matches no contract");
	}

	@Test
	@Tag("slow")
	void methodWithoutParameterNamesIsLeftOutWithWarning(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Nameless.class, "--rpcnet.http.contracts=*",
				"--rpcnet.http.anonymous=*");
		assertThat(output).containsPattern("WARN.*Not offering \\[applyAsInt\\] of 'shop.Prices'.*'-parameters'");
		assertThat(post(node, "/rpc/shop.Prices/v1/applyAsInt").body()).contains("404", "'-parameters'");
	}

	@Test
	@Tag("slow")
	void whenThereIsNoWebServerThenWarnsAndStarts(CapturedOutput output) {
		this.nodes.start(Shop.class, (builder) -> builder.web(WebApplicationType.NONE), "--rpcnet.http.contracts=*");
		assertThat(output).contains("'rpcnet.http.contracts' has no effect", "Add spring-boot-starter-webmvc");
	}

	@Test
	void whenThereIsNoContractThenWarnsAndStarts(CapturedOutput output) {
		this.withoutServices.withClassLoader(new FilteredClassLoader("org.springframework.web", "jakarta.servlet"))
			.withPropertyValues("rpcnet.http.contracts=*")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("has no effect, because this application neither exports nor forwards a contract");
	}

	@ParameterizedTest
	@CsvSource({ "rpcnet.http.path,/", "rpcnet.client.timeout,0" })
	void invalidPropertyIsNamed(String property, String value) {
		this.withoutServices.withPropertyValues("rpcnet.http.contracts=*", property + "=" + value)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(InvalidConfigurationPropertyValueException.class)
				.hasMessageContaining(property));
	}

	private static HttpResponse<String> post(ConfigurableApplicationContext node, String path) throws Exception {
		URI uri = URI.create("http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port") + path);
		HttpRequest request = HttpRequest.newBuilder(uri)
			.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString("{\"item\":\"tea\"}"))
			.build();
		return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
	}

	@EnableAutoConfiguration
	static class Bare {

	}

	@EnableAutoConfiguration
	@Import(StockService.class)
	static class Shop {

	}

	@RpcService
	@RpcContract(name = "shop.Stock")
	public static class StockService {

		@RpcMethod(timeout = "10s")
		public int count(String item) {
			return item.length();
		}

		public Flux<String> reserve(Flux<String> items) {
			return items;
		}

		public Flux<String> restock(Flux<String> items) {
			return items;
		}

	}

	@EnableAutoConfiguration
	static class Nameless {

		// Neither the JDK's methods nor those of a lambda have parameter names
		@Bean
		@RpcService
		Prices prices() {
			return String::length;
		}

	}

	@RpcContract(name = "shop.Prices")
	interface Prices extends ToIntFunction<String> {

	}

}
