package io.rpcnet.internal.check.migration;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.openfeign.CollectionFormat;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.cloud.openfeign.SpringQueryMap;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.hateoas.EntityModel;
import org.springframework.hateoas.Link;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.MatrixVariable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.registry.ImportHttpServices;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that applications with the defaults of Spring MVC, OpenFeign and HTTP service
 * clients start without warnings, and that the unreported features work over RPC.
 */
class DefaultApplicationTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone()
		.properties("rpcnet.warnings.fail=true",
				"rpcnet.warnings.ignore=plaintext,lost-property:*.hateoas.TemplateVariable," + ""
						+ "controller-feature:Rates/paths",
				"rpcnet.client.timeout=60s", "rpcnet.client.wait-for-worker=60s");

	private static ConfigurableApplicationContext caller;

	@BeforeAll
	static void start() {
		Environment shop = nodes
			.start(Shop.class, (builder) -> builder.web(WebApplicationType.SERVLET), "--server.address=127.0.0.1",
					"--server.port=0", "--spring.mvc.problemdetails.enabled=true")
			.getEnvironment();
		Map.of("Articles", "rpc", "Rates", "rpc", "Orders", "http")
			.forEach((contract, protocol) -> nodes.properties(
					"rpcnet.client.contracts.%s.protocol=%s".formatted(contract, protocol),
					"rpcnet.client.contracts.%s.addresses=127.0.0.1:%s".formatted(contract,
							shop.getProperty("local.rpcnet.server.port"))));
		caller = nodes.start(Caller.class, "--spring.cloud.openfeign.client.config.orders.url=http://127.0.0.1:"
				+ shop.getProperty("local.server.port"));
	}

	@Test
	void annotatedArgumentsArrive() {
		assertThat(caller.getBean(Articles.class).find(new Order("tea", 1), "green", List.of(1, 2)))
			.isEqualTo("tea green [1, 2]");
		assertThat(caller.getBean(Rates.class).rate("EUR", new Order("tea", 1))).isEqualTo("EUR tea");
	}

	@Test
	void pagesArrive() {
		Pageable request = PageRequest.of(1, 1, Sort.by("name"));
		assertThat(caller.getBean(Articles.class).page(request)).isEqualTo(new PageImpl<>(List.of("tea"), request, 5));
	}

	@Test
	void hypermediaLinksArrive() {
		assertThat(caller.getBean(Articles.class).linked()).isEqualTo(new Shop().linked());
	}

	@Test
	void cacheOfAFeignClientApplies() {
		Articles articles = caller.getBean(Articles.class);
		assertThat(articles.next()).isEqualTo(articles.next());
	}

	@Test
	void comparisonPassesForEqualResults() {
		compare(caller.getBean(Orders.class), caller.getBean(RpcClientFactory.class), new Order("tea", 2));
	}

	@Test
	void comparisonFindsADifference() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> compare(caller.getBean(Orders.class), caller.getBean(RpcClientFactory.class),
					new Order("protocol", 2)))
			.withMessageContaining("'article' differ");
	}

	// tag::compare[]
	void compare(Orders http, RpcClientFactory clients, Order order) {
		Orders rpc = clients.create(Orders.class);
		assertThat(rpc.place(order)).usingRecursiveComparison().ignoringFields("id").isEqualTo(http.place(order));
	}
	// end::compare[]

	public record Order(String article, int count) {
	}

	public record Receipt(UUID id, String article) {
	}

	@RpcContract(name = "Orders")
	@FeignClient("orders")
	public interface Orders {

		@PostMapping("/orders")
		Receipt place(@RequestBody Order order);

	}

	@RpcContract(name = "Articles")
	@FeignClient("articles")
	public interface Articles {

		@GetMapping(path = "/articles/{colour}", produces = "text/plain")
		@CollectionFormat(feign.CollectionFormat.CSV)
		String find(@SpringQueryMap Order query, @MatrixVariable("colour") String colour,
				@RequestParam List<Integer> sizes);

		@GetMapping("/next")
		@Cacheable("next")
		UUID next();

		@GetMapping("/linked")
		EntityModel<Order> linked();

		@GetMapping("/page")
		Page<String> page(Pageable request);

	}

	@RpcContract(name = "Rates")
	public interface Rates {

		@PostExchange("/rates/{currency}")
		String rate(@PathVariable String currency, @RequestBody Order order);

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	static class Shop implements Orders, Articles, Rates {

		@Override
		public Receipt place(Order order) {
			return new Receipt(UUID.randomUUID(),
					order.article().replace("protocol", (RpcContext.current() != null) ? "rpc" : "http"));
		}

		@Override
		public String find(Order query, String colour, List<Integer> sizes) {
			return "%s %s %s".formatted(query.article(), colour, sizes);
		}

		@Override
		public Page<String> page(Pageable request) {
			return new PageImpl<>(List.of("tea"), request, 5);
		}

		@Override
		public EntityModel<Order> linked() {
			return EntityModel.of(new Order("tea", 1), Link.of("/orders/1"));
		}

		@Override
		public UUID next() {
			return UUID.randomUUID();
		}

		@Override
		public String rate(String currency, Order order) {
			return currency + " " + order.article();
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@EnableFeignClients(clients = { Orders.class, Articles.class })
	@ImportHttpServices(group = "rates", types = Rates.class)
	static class Caller {

		@Bean
		CacheManager caches() {
			return new ConcurrentMapCacheManager();
		}

	}

}
