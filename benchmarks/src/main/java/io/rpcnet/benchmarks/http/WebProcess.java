package io.rpcnet.benchmarks.http;

import java.io.IOException;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.benchmarks.harness.Pipe;
import io.rpcnet.benchmarks.harness.Sample;

/**
 * The JVM of a web application that offers one service twice: through the HTTP gateway,
 * and through a controller. Its arguments are those of the application.
 *
 * @since 0.1.0
 */
public final class WebProcess {

	private WebProcess() {
	}

	/**
	 * Start the application, and report its port and its usage on request.
	 * @param arguments the arguments of the application
	 * @throws IOException if the commands cannot be read
	 */
	public static void main(String[] arguments) throws IOException {
		try (ConfigurableApplicationContext context = SpringApplication.run(Application.class, arguments)) {
			int port = context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
			Pipe.serve((command) -> command.get(0).equals("port") ? port : Sample.take(0));
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ OrderService.class, OrderController.class })
	static class Application {

	}

	record Order(long id, String item, int quantity, boolean express) {

	}

	record Request(Order order) {

	}

	@RpcContract(name = "benchmarks.Orders")
	interface Orders {

		Order blocking(Order order);

		Mono<Order> reactive(Order order);

	}

	@RpcService
	static class OrderService implements Orders {

		@Override
		public Order blocking(Order order) {
			return order;
		}

		@Override
		public Mono<Order> reactive(Order order) {
			return Mono.just(order);
		}

	}

	@RestController
	static class OrderController {

		private final OrderService orders;

		OrderController(OrderService orders) {
			this.orders = orders;
		}

		@PostMapping("/webmvc/blocking")
		Order blocking(@RequestBody Request request) {
			return this.orders.blocking(request.order());
		}

		// A method that may block must not run on an event loop
		@PostMapping("/webflux/blocking")
		Mono<Order> offloaded(@RequestBody Request request) {
			return Mono.fromSupplier(() -> this.orders.blocking(request.order()))
				.subscribeOn(Schedulers.boundedElastic());
		}

		@PostMapping({ "/webmvc/reactive", "/webflux/reactive" })
		Mono<Order> reactive(@RequestBody Request request) {
			return this.orders.reactive(request.order());
		}

	}

}
