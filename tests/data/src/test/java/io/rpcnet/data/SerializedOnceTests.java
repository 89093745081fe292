package io.rpcnet.data;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.util.Assert;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.Timeouts;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.service.RpcServerInterceptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that a result is serialized once, while the entity manager of its handler is
 * open.
 */
class SerializedOnceTests {

	private static final Queue<Report> created = new ConcurrentLinkedQueue<>();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.timeout=60s", "rpcnet.client.wait-for-worker=60s",
				"rpcnet.server.handlers.open-entity-manager=true");

	@Test
	@Tag("slow")
	void withoutInterceptors() {
		assertSerializedOnce(this.nodes.start(Shop.class), "secret");
	}

	@Test
	void afterAnAsynchronousInterceptorHasChangedIt() {
		RpcServerInterceptor masking = (call, chain) -> chain.proceed()
			.publishOn(Schedulers.parallel())
			.doOnNext((result) -> ((Report) result).text = "masked");
		assertSerializedOnce(
				this.nodes.start(Shop.class,
						(builder) -> builder
							.initializers((context) -> context.getBeanFactory().registerSingleton("masking", masking))),
				"masked");
	}

	private static void assertSerializedOnce(ConfigurableApplicationContext node, String text) {
		created.clear();
		Reports reports = node.getBean(RpcClientFactory.class).create(Reports.class);
		assertThat(List.of(reports.plain().text, reports.optional().orElseThrow().text, reports.future().join().text))
			.containsOnly(text);
		assertThat(created).extracting((report) -> report.reads).containsExactly(1, 1, 1);
		await().atMost(Timeouts.SOON).until(() -> created.stream().noneMatch((report) -> report.entities.isOpen()));
	}

	@RpcContract(name = "shop.Reports")
	public interface Reports {

		Report plain();

		Optional<Report> optional();

		CompletableFuture<Report> future();

	}

	public static class Report {

		private EntityManager entities;

		private volatile int reads;

		private String text = "secret";

		public String getText() {
			Assert.state(this.entities.isOpen() && !Schedulers.isInNonBlockingThread(), "Cannot load lazily");
			this.reads++;
			return this.text;
		}

		public void setText(String text) {
			this.text = text;
		}

	}

	@RpcService
	record ReportService(EntityManagerFactory factory) implements Reports {

		@Override
		public Report plain() {
			Report report = new Report();
			report.entities = EntityManagerFactoryUtils.getTransactionalEntityManager(this.factory);
			created.add(report);
			return report;
		}

		@Override
		public Optional<Report> optional() {
			return Optional.of(plain());
		}

		@Override
		public CompletableFuture<Report> future() {
			return CompletableFuture.completedFuture(plain());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(ReportService.class)
	static class Shop {

	}

}
