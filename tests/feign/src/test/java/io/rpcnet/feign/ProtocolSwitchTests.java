package io.rpcnet.feign;

import java.util.List;
import java.util.Map;

import feign.RequestInterceptor;
import feign.codec.ErrorDecoder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FallbackFactory;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;
import org.springframework.web.service.registry.ImportHttpServices;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.Timeouts;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.cluster.ClusterMembership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the {@code protocol} of contracts, and for the registry of their HTTP
 * clients.
 */
@ExtendWith(OutputCaptureExtension.class)
class ProtocolSwitchTests {

	private static final String PROTOCOL = "--rpcnet.client.contracts[shop.Echo].protocol=";

	@RegisterExtension
	private static final NodesExtension servers = NodesExtension.withGossip().webServer();

	private static ConfigurableApplicationContext server;

	@RegisterExtension
	private final NodesExtension callers = NodesExtension.withGossip()
		.properties("rpcnet.client.timeout=60s", "rpcnet.client.wait-for-worker=60s",
				"rpcnet.warnings.ignore=http-client-option:*/tenantHeader");

	@BeforeAll
	static void start() {
		server = servers.start(EchoApplication.class, "--spring.application.name=echo");
	}

	@ParameterizedTest
	@ValueSource(strings = { "rpc", "http" })
	void feignClientKeepsItsNameAndItsOtherMethods(String protocol, CapturedOutput output) {
		FeignEcho echo = caller(WithFeign.class, PROTOCOL + protocol).getBean("echoFeignClient", FeignEcho.class);
		assertThat(List.of(echo.protocol(1), echo.byDefault(), echo.onlyHttp())).containsExactly(protocol, protocol,
				"http");
		assertThat(output).doesNotContain("[hidden-client");
		assertThat(output.getAll().contains("[http-client-option:shop.Echo/fallback]"))
			.isEqualTo(protocol.equals("rpc"));
	}

	@Tag("slow")
	@Test
	void lazilyResolvedFeignClientIsSwitched() {
		assertThat(caller(WithFeign.class, PROTOCOL + "rpc", "--spring.cloud.openfeign.lazy-attributes-resolution=true",
				"--spring.main.lazy-initialization=true")
			.getBean(Echo.class)
			.protocol(1)).isEqualTo("rpc");
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "rpc", "http" })
	void httpServiceClientsAreSwitched(String protocol) {
		assertThat(caller(WithHttpServices.class, PROTOCOL + protocol,
				"--rpcnet.warnings.ignore=merged-clients,http-client-option:*/createdByHand",
				"--spring.http.serviceclient.echo.base-url=" + url())
			.getBeansOfType(Echo.class)
			.values()).extracting((echo) -> echo.protocol(1)).containsExactly(protocol, protocol);
	}

	@Test
	void clientsOfDifferentServicesWithOneContractPreventStartup() {
		assertThatRuntimeException().isThrownBy(() -> caller(WithHttpServices.class, PROTOCOL + "rpc"))
			.havingRootCause()
			.withMessageContaining("[merged-clients:shop.Echo]");
	}

	@Tag("slow")
	@Test
	void urlThatBypassesTheRegistryPreventsStartup() {
		assertThatRuntimeException()
			.isThrownBy(() -> caller(WithFeign.class, PROTOCOL + "rpc", "--rpcnet.client.discovery=spring-cloud",
					"--spring.cloud.openfeign.client.config.echo.url=" + url()))
			.havingRootCause()
			.withMessageContaining("[http-client-option:shop.Echo/url]");
	}

	@Tag("slow")
	@Test
	void errorDecoderCausesAWarning(CapturedOutput output) {
		caller(WithFeign.class, PROTOCOL + "rpc", "--spring.main.sources=" + WithErrorDecoder.class.getName());
		assertThat(output).containsPattern("ErrorDecoder .*\\[http-client-option:application/errorDecoder]");
	}

	@Tag("slow")
	@Test
	void clientThatCanFindNoNodeCausesAWarning(CapturedOutput output) {
		this.callers.start(WithFeign.class, PROTOCOL + "rpc");
		assertThat(output).contains("[missing-discovery:shop.Echo]");
	}

	@Tag("slow")
	@Test
	void withoutProtocolFeignHidesTheImportedClientWithAWarning(CapturedOutput output) {
		assertThat(caller(WithFeign.class).getBean(Echo.class).protocol(1)).isEqualTo("http");
		assertThat(output).contains("FeignEcho' is injected instead", "[shop.Echo].protocol",
				"[hidden-client:shop.Echo]");
	}

	@Tag("slow")
	@Test
	void environmentVariableRollsBack() {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment",
					Map.of("RPCNET_CLIENT_CONTRACTS_SHOPECHO_PROTOCOL", "HTTP")));
		assertThat(this.callers
			.start(WithFeign.class,
					(builder) -> builder.environment(environment).properties(PROTOCOL.substring(2) + "rpc"),
					"--spring.cloud.openfeign.client.config.echo.url=" + url())
			.getBean(Echo.class)
			.protocol(1)).isEqualTo("http");
	}

	@Test
	@Tag("slow")
	void registryTakesPrecedenceOverMembers() {
		ConfigurableApplicationContext caller = caller(WithFeign.class,
				"--spring.cloud.discovery.client.simple.instances.echo[0].uri=http://127.0.0.1:1");
		assertThat(caller.getBean(DiscoveryClient.class).getInstances("echo")).extracting(ServiceInstance::getPort)
			.containsExactly(1);
	}

	@Tag("slow")
	@Test
	void propertyTurnsOffOnlyTheDiscoveryOfMembers() {
		ConfigurableApplicationContext caller = caller(WithFeign.class,
				"--rpcnet.cluster.discovery-client.enabled=false",
				"--spring.cloud.discovery.client.simple.instances.other[0].uri=http://127.0.0.1:1");
		assertThat(caller.getBean(DiscoveryClient.class).getServices()).containsExactly("other");
	}

	private ConfigurableApplicationContext caller(Class<?> application, String... arguments) {
		ConfigurableApplicationContext caller = this.callers.start(application,
				StringUtils.addStringToArray(arguments, NodesExtension.seed(server)));
		await().atMost(Timeouts.SOON)
			.until(() -> caller.getBean(ClusterMembership.class)
				.nodes()
				.all()
				.stream()
				.anyMatch((node) -> node.isCallable() && !node.contracts().isEmpty()));
		return caller;
	}

	private static String url() {
		return "http://127.0.0.1:" + server.getEnvironment().getProperty("local.server.port");
	}

	@RpcContract(name = "shop.Echo")
	public interface Echo {

		String protocol(int number);

	}

	@FeignClient(name = "echo", fallbackFactory = FallbackFactory.Default.class)
	public interface FeignEcho extends Echo {

		@Override
		@GetMapping("/protocol")
		String protocol(@RequestParam int number);

		@GetMapping("/protocol?number=1")
		String onlyHttp();

		default String byDefault() {
			return protocol(1);
		}

	}

	public interface ExchangeEcho extends Echo {

		@Override
		@GetExchange("/protocol")
		String protocol(@RequestParam int number);

	}

	@RpcService
	@RestController
	static class EchoController implements Echo {

		@Override
		@GetMapping("/protocol")
		public String protocol(int number) {
			return (RpcContext.current() != null) ? "rpc" : "http";
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(EchoController.class)
	static class EchoApplication {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableFeignClients(clients = FeignEcho.class)
	@ImportRpcClients(types = Echo.class)
	static class WithFeign {

		@Bean
		RequestInterceptor tenantHeader() {
			return (request) -> request.header("Tenant", "acme");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportHttpServices(group = "echo", types = ExchangeEcho.class)
	static class WithHttpServices {

		@Bean
		Echo createdByHand() {
			return HttpServiceProxyFactory.builderFor(RestClientAdapter.create(RestClient.create(url())))
				.build()
				.createClient(ExchangeEcho.class);
		}

	}

	static class WithErrorDecoder {

		@Bean
		ErrorDecoder errorDecoder() {
			return (method, response) -> new IllegalStateException(method);
		}

	}

}
