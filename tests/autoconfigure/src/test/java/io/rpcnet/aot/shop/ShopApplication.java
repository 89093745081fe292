package io.rpcnet.aot.shop;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.env.Environment;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcService;
import io.rpcnet.aot.shop.Shop.Counter;
import io.rpcnet.aot.shop.Shop.Item;
import io.rpcnet.aot.shop.Shop.Orders;
import io.rpcnet.aot.shop.Shop.Stock;
import io.rpcnet.aot.shop.Shop.StockService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;

/**
 * Calls itself over the network, prints the answers and ends.
 */
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
@ComponentScan
@ImportRpcClients(types = Orders.class) // @RpcClient registers Stock
@EnableResilientMethods
public class ShopApplication {

	private static final String CLIENT = "rpcClient:io.rpcnet.aot.shop.Shop$";

	public static void main(String[] arguments) {
		try (ConfigurableApplicationContext context = SpringApplication.run(ShopApplication.class, arguments)) {
			callOverHttp(context.getEnvironment());
		}
	}

	@Bean
	@RpcService
	@Scope(scopeName = ConfigurableBeanFactory.SCOPE_PROTOTYPE, proxyMode = ScopedProxyMode.INTERFACES)
	Stock stockService() {
		return new StockService();
	}

	// Not in a runner, because the node rejects HTTP calls until it is ready
	private static void callOverHttp(Environment environment) {
		System.out.println("over HTTP: " + RestClient.create()
			.post()
			.uri("http://127.0.0.1:{port}/rpc/aot.Stock/v1/count", environment.getProperty("local.server.port"))
			.header("Content-Type", "application/json")
			.body("{\"item\":{\"name\":\"tea\",\"amount\":7}}")
			.retrieve()
			.body(String.class));
	}

	@Bean
	CommandLineRunner calls(Counter counter, @Qualifier(CLIENT + "Orders") Orders orders,
			@Qualifier(CLIENT + "Stock") Stock stock, @RpcClient(tags = "zone=a") Stock tagged) {
		return (arguments) -> {
			System.out.println("local: " + counter.orders().getClass().getSimpleName());
			System.out.println("client: " + orders + ", " + orders.shortName());
			System.out.println("orders: " + orders.find("Ann", 3).block());
			System.out.println(
					"items: " + stock.items(Flux.just(new Item("tea", 2), new Item("cup", 4))).collectList().block());
			System.out.println("count: " + stock.count(new Item("tea", 41)));
			System.out
				.println("tagged: " + tagged.count(new Item("tea", 1)) + ", advised: " + AopUtils.isAopProxy(tagged));
		};
	}

}
