package io.rpcnet.docs.feign;

import java.io.IOException;
import java.util.List;

import feign.FeignException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.ResponseEntity;
import org.springframework.test.util.TestSocketUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.Timeouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Runs the guide's steps for Feign, with OpenFeign, LoadBalancer and Eureka's client.
 */
@Tag("slow")
class FeignMigrationTests {

	private static final String YAML = "--spring.config.import=file:../../src-docs/src/docs/yaml/";

	private static final String UNREGISTERED = "--eureka.client.register-with-eureka=false";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("server.address=127.0.0.1", "rpcnet.warnings.ignore=plaintext", "rpcnet.client.timeout=60s");

	private EurekaRegistry registry;

	@BeforeEach
	void startRegistry() throws IOException {
		this.registry = new EurekaRegistry();
	}

	@AfterEach
	void stop() {
		this.nodes.close();
		this.registry.close();
	}

	@Test
	void onePropertySwitchesCallersToRpcAndBack() {
		ConfigurableApplicationContext service = service(YAML + "feign-server.yml", "--rpcnet.warnings.fail=true",
				"--rpcnet.server.port=" + TestSocketUtils.findAvailableTcpPort());
		this.registry.awaitInstances("UP", 1);
		Prices rpc = caller(YAML + "feign-caller.yml", "--rpcnet.warnings.fail=true").getBean(Prices.class);
		Prices http = caller(YAML + "feign-caller.yml", "--rpcnet.client.contracts[shop.Prices].protocol=http")
			.getBean(Prices.class);
		await().atMost(Timeouts.SOON).untilAsserted(() -> assertThat(rpc.priceOf("tea")).isEqualTo(350));
		assertThat(http.priceOf("tea")).isEqualTo(350);
		assertThatExceptionOfType(FeignException.NotFound.class).isThrownBy(() -> http.priceOf("gold"));
		assertThatExceptionOfType(FeignException.BadRequest.class).isThrownBy(() -> http.priceOf(null));
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> rpc.priceOf("gold"))
			.extracting(RpcException::status)
			.isEqualTo(RpcStatus.NOT_FOUND);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> rpc.priceOf(null))
			.extracting(RpcException::status)
			.isEqualTo(RpcStatus.INVALID_ARGUMENT);
		service.close();
		assertThat(rpc.priceOf("tea")).isEqualTo(-1);
	}

	@Test
	void methodsOutsideTheContractStayOnHttp() {
		ConfigurableApplicationContext service = this.nodes.start(ArticleController.class,
				(builder) -> builder.web(WebApplicationType.SERVLET).properties("server.port=0"),
				this.registry.with(UNREGISTERED));
		String url = "http://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port");
		ArticleClient articles = this.nodes.start(ArticleCaller.class,
				this.registry.with(UNREGISTERED, NodesExtension.seed(service), "--rpcnet.client.wait-for-worker=60s",
						"--rpcnet.client.contracts[shop.Articles].protocol=rpc",
						"--spring.cloud.openfeign.client.config.articles.url=" + url))
			.getBean(ArticleClient.class);
		assertThat(articles.nameOf("tea")).isEqualTo("rpc");
		assertThat(articles.export().getBody()).isEqualTo("http");
	}

	@Test
	void memberHidesNoInstanceOfEureka() {
		ConfigurableApplicationContext member = service();
		service("--rpcnet.cluster.enabled=false");
		this.registry.awaitInstances("UP", 2);
		assertThat(instancesSeenBeside(member)).hasSize(2);
	}

	@Test
	void memberThatIsOutOfServiceInEurekaGetsNoRequests() {
		ConfigurableApplicationContext member = service("--eureka.instance.initial-status=OUT_OF_SERVICE");
		this.registry.awaitInstances("OUT_OF_SERVICE", 1);
		assertThat(instancesSeenBeside(member)).isEmpty();
	}

	private List<ServiceInstance> instancesSeenBeside(ConfigurableApplicationContext member) {
		ConfigurableApplicationContext caller = caller(NodesExtension.seed(member));
		await().atMost(Timeouts.SOON)
			.until(() -> caller.getBean("rpcDiscoveryClient", DiscoveryClient.class).getServices().contains("prices"));
		return caller.getBean(LoadBalancerClientFactory.class)
			.getInstance("prices", ServiceInstanceListSupplier.class)
			.get()
			.blockFirst();
	}

	private ConfigurableApplicationContext service(String... arguments) {
		return this.nodes.start(PriceApplication.class, (builder) -> builder.web(WebApplicationType.SERVLET)
			.properties("spring.application.name=prices", "server.port=" + TestSocketUtils.findAvailableTcpPort()),
				this.registry.with(arguments));
	}

	private ConfigurableApplicationContext caller(String... arguments) {
		return this.nodes.start(Checkout.class,
				this.registry.with(StringUtils.addStringToArray(arguments, UNREGISTERED)));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(PriceController.class)
	static class PriceApplication {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableFeignClients(clients = Prices.class)
	@Import(PriceFallback.class)
	static class Checkout {

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	static class ArticleController implements ArticleClient, Articles {

		@Override
		public String nameOf(String article) {
			return protocol();
		}

		@Override
		public ResponseEntity<String> export() {
			return ResponseEntity.ok(protocol());
		}

		private static String protocol() {
			return (RpcContext.current() != null) ? "rpc" : "http";
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableFeignClients(clients = ArticleClient.class)
	static class ArticleCaller {

	}

}
