package io.rpcnet.deploy.hosts;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

/**
 * A program on a host of its own: a shop that answers, or a till that calls shops.
 *
 * @since 0.1.0
 */
public final class ShopProgram {

	static final String CALLED = "The shop is called";

	private ShopProgram() {
	}

	/**
	 * Run the program.
	 * @param arguments {@code shop}, {@code till} for a till that makes a call of each
	 * kind, or {@code busy-till} for one that calls until its input ends; then settings
	 */
	public static void main(String[] arguments) {
		String[] settings = List.of(arguments).subList(1, arguments.length).toArray(String[]::new);
		if (arguments[0].equals("shop")) {
			run(Shop.class, settings);
			return;
		}
		try (ConfigurableApplicationContext till = run(Till.class, settings)) {
			Stock stock = till.getBean(Stock.class);
			System.out.println("Answers: " + (arguments[0].equals("till") ? callOnce(stock) : callSteadily(stock)));
		}
	}

	private static ConfigurableApplicationContext run(Class<?> application, String[] settings) {
		return new SpringApplicationBuilder(application).web(WebApplicationType.NONE).run(settings);
	}

	private static List<Object> callOnce(Stock stock) {
		stock.order("tea").block();
		return List.of(stock.count("tea").block(), stock.names("tea").collectList().block(),
				stock.sums(Flux.just(1, 2, 3)).collectList().block(),
				stock.hasOrders().repeat().any(Boolean::booleanValue).block());
	}

	/** Return each answer and failure with its number. */
	private static Object callSteadily(Stock stock) {
		return Flux.interval(Duration.ofMillis(10))
			.onBackpressureBuffer()
			.takeUntilOther(Mono.fromCallable(System.in::read).subscribeOn(Schedulers.boundedElastic()))
			.flatMap((number) -> stock.count("tea")
				.map(String::valueOf)
				.onErrorResume((failure) -> Mono.just(failure.toString())), Integer.MAX_VALUE)
			.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
			.block();
	}

	@RpcContract(name = "shop.Stock")
	interface Stock {

		Mono<Integer> count(String item);

		Flux<String> names(String item);

		Flux<Integer> sums(Flux<Integer> numbers);

		Mono<Void> order(String item);

		Mono<Boolean> hasOrders();

	}

	@RpcService
	static class StockService implements Stock {

		private final AtomicInteger counts = new AtomicInteger();

		private final AtomicInteger orders = new AtomicInteger();

		@Override
		public Mono<Integer> count(String item) {
			if (this.counts.getAndIncrement() == 0) {
				System.out.println(CALLED);
			}
			return Mono.delay(Duration.ofMillis(300)).thenReturn(item.length());
		}

		@Override
		public Flux<String> names(String item) {
			return Flux.just(item + "-1", item + "-2");
		}

		@Override
		public Flux<Integer> sums(Flux<Integer> numbers) {
			return numbers.scan(Integer::sum);
		}

		@Override
		public Mono<Void> order(String item) {
			return Mono.fromRunnable(this.orders::incrementAndGet);
		}

		@Override
		public Mono<Boolean> hasOrders() {
			return Mono.fromSupplier(() -> this.orders.get() > 0);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(StockService.class)
	static class Shop {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Stock.class)
	static class Till {

	}

}
