package io.rpcnet.shutdown;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import jakarta.annotation.PreDestroy;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Sinks;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application with each kind of work that Spring waits for at shutdown. Each makes
 * calls on request, until the test lets it finish.
 */
@EnableAutoConfiguration
@EnableAsync
@EnableScheduling
@ImportRpcClients(types = { MailServer.Mail.class, BusyApplication.Orders.class })
@Import({ MailServer.Tenant.class, BusyApplication.Jobs.class, BusyApplication.OrderService.class })
class BusyApplication {

	/** The phase of the listener containers of Spring for Apache Kafka. */
	private static final int CONTAINER_PHASE = SmartLifecycle.DEFAULT_PHASE - 100;

	private final Work handler = new Work("handler", () -> bean(RpcDrain.class).state() == RpcDrain.State.DRAINING);

	private final Work listener = new Work("listener container", () -> this.containerStops.isDone());

	private final Work request = new Work("HTTP request", () -> !((Lifecycle) bean(RpcServer.class)).isRunning());

	private final Work scheduled = new Work("@Scheduled", () -> !bean(ThreadPoolTaskScheduler.class).isRunning());

	private final Work destruction = new Work("@PreDestroy", () -> this.destruction.begun.isDone());

	private final Work async = new Work("@Async", () -> this.executor.getThreadPoolExecutor().isShutdown());

	private final CompletableFuture<Void> containerStops = new CompletableFuture<>();

	/** Created before the clients, so Spring destroys it after them. */
	@Autowired
	private ThreadPoolTaskExecutor executor;

	@Autowired
	private ConfigurableApplicationContext context;

	List<Work> inOrderOfShutdown() {
		return List.of(this.handler, this.listener, this.request, this.scheduled, this.destruction, this.async);
	}

	CompletableFuture<Void> beginWorkAndClose() {
		bean(MailServer.Mail.class).send();
		bean(Jobs.class).async();
		Orders orders = bean(RpcClientFactory.class).create(Orders.class);
		inNewThread(orders::place);
		String url = this.context.getEnvironment().resolvePlaceholders("http://127.0.0.1:${local.server.port}/work");
		HttpClient.newHttpClient()
			.sendAsync(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.discarding());
		Stream.of(this.handler, this.listener, this.request, this.scheduled, this.async)
			.forEach((work) -> assertThat(work.begun).as(work.name).succeedsWithin(SOON));
		return inNewThread(this.context::close);
	}

	private static CompletableFuture<Void> inNewThread(Runnable task) {
		return CompletableFuture.runAsync(task, new SimpleAsyncTaskExecutor());
	}

	private <T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	@PreDestroy
	void destroy() {
		this.destruction.run();
	}

	@Bean
	SecurityFilterChain permitAll(HttpSecurity http) {
		return http.build();
	}

	@Bean
	SmartLifecycle listenerContainer() {
		return new SmartLifecycle() {

			private CompletableFuture<Void> consumer;

			@Override
			public void start() {
				this.consumer = inNewThread(BusyApplication.this.listener::run);
			}

			@Override
			public void stop() {
				BusyApplication.this.containerStops.complete(null);
				this.consumer.join();
			}

			@Override
			public boolean isRunning() {
				return this.consumer != null && !this.consumer.isDone();
			}

			@Override
			public int getPhase() {
				return CONTAINER_PHASE;
			}

		};
	}

	@RestController
	static class Jobs {

		@Autowired
		private BusyApplication application;

		@GetMapping("/work")
		void request() {
			this.application.request.run();
		}

		@Scheduled(initialDelay = 0)
		void scheduled() {
			this.application.scheduled.run();
		}

		@Async
		void async() {
			this.application.async.run();
		}

	}

	@RpcContract(name = "stopping.Orders")
	interface Orders {

		@RpcMethod(timeout = "10m")
		void place();

	}

	@RpcService
	static class OrderService implements Orders {

		@Autowired
		private BusyApplication application;

		@Override
		public void place() {
			this.application.handler.run();
		}

	}

	/** One piece of work, which occupies its thread. */
	final class Work {

		private final String name;

		private final Callable<Boolean> awaited;

		private final CompletableFuture<Void> begun = new CompletableFuture<>();

		private final Sinks.Many<Runnable> steps = Sinks.many().unicast().onBackpressureBuffer();

		private Work(String name, Callable<Boolean> awaited) {
			this.name = name;
			this.awaited = awaited;
		}

		private void run() {
			this.begun.complete(null);
			this.steps.asFlux().toIterable().forEach(Runnable::run);
		}

		String name() {
			return this.name;
		}

		/** Return the test for whether the shutdown has reached this work. */
		Callable<Boolean> isAwaited() {
			return this.awaited;
		}

		CompletableFuture<String> call() {
			return CompletableFuture.supplyAsync(() -> {
				MailServer.Tenant.current.set("ada");
				return bean(MailServer.Mail.class).send();
			}, this.steps::tryEmitNext);
		}

		void finish() {
			this.steps.tryEmitComplete();
		}

	}

}
