package io.rpcnet.data;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import javax.sql.DataSource;

import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.Timeouts;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * Tests which transactions free the further calls of a handler from its deadline.
 */
class CallsAfterCommitTests {

	private static final Duration DEADLINE = Duration.ofHours(1);

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership()
		.properties("rpcnet.client.timeout=1d");

	private static ConfigurableApplicationContext node;

	private static Orders orders;

	private static volatile Supplier<Duration> handler;

	@BeforeAll
	static void start() {
		GenericApplicationContext parent = new GenericApplicationContext();
		DataSource database = new DriverManagerDataSource("jdbc:h2:mem:");
		parent.registerBean("inherited", JdbcTransactionManager.class, () -> new JdbcTransactionManager(database));
		parent.registerBean("proxied", PlatformTransactionManager.class,
				() -> ProxyFactory.getProxy(PlatformTransactionManager.class,
						new SingletonTargetSource(new JdbcTransactionManager(database))));
		parent.refresh();
		node = nodes.start(Shop.class, (builder) -> builder.initializers((context) -> context.setParent(parent)));
		nodes.join("shop", node, Map.of(), "commit.Orders");
		orders = node.getBean(RpcClientFactory.class).create(Orders.class);
	}

	@Test
	void callbackOfACommitAfterTheDeadlineCanCall() {
		CompletableFuture<Duration> called = new CompletableFuture<>();
		handler = () -> transaction("jpa").execute((status) -> {
			await().atMost(Timeouts.SOON).until(RpcContext.current()::isExpired);
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					called.completeAsync(orders::remaining, Runnable::run);
				}

			});
			return Duration.ZERO;
		});
		assertThatException().isThrownBy(() -> orders.place(RpcContext.ofDeadlineAfter(Duration.ofSeconds(2))));
		assertThat(called).succeedsWithin(Timeouts.SOON);
	}

	@ParameterizedTest
	@ValueSource(strings = { "jpa", "lazy", "inherited", "proxied" })
	void callAfterACommitUsesItsOwnTimeout(String manager) {
		assertThat(timeOfCallAfter(transaction(manager), (status) -> {
		})).isGreaterThan(DEADLINE);
	}

	@Test
	void readOnlyTransactionAndRollbackKeepTheDeadline() {
		TransactionTemplate reading = transaction("jpa");
		reading.setReadOnly(true);
		assertThat(List.of(timeOfCallAfter(reading, TransactionStatus::isCompleted),
				timeOfCallAfter(transaction("jpa"), TransactionStatus::setRollbackOnly)))
			.allSatisfy((time) -> assertThat(time).isLessThanOrEqualTo(DEADLINE));
	}

	@Test
	void releasedSavepointKeepsTheDeadline() {
		TransactionTemplate nested = transaction("inherited");
		nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		handler = () -> transaction("inherited").execute((outer) -> {
			nested.execute(TransactionStatus::hasSavepoint);
			return orders.remaining();
		});
		assertThat(orders.place(RpcContext.ofDeadlineAfter(DEADLINE))).isLessThanOrEqualTo(DEADLINE);
	}

	private static Duration timeOfCallAfter(TransactionTemplate transaction, Consumer<TransactionStatus> work) {
		handler = () -> {
			transaction.executeWithoutResult(work);
			return orders.remaining();
		};
		return orders.place(RpcContext.ofDeadlineAfter(DEADLINE));
	}

	private static TransactionTemplate transaction(String manager) {
		return new TransactionTemplate(node.getBean(manager, PlatformTransactionManager.class));
	}

	@RpcContract(name = "commit.Orders")
	interface Orders {

		Duration place(RpcContext context);

		Duration remaining();

	}

	@RpcService
	@EnableAutoConfiguration
	static class Shop implements Orders {

		@Bean
		JpaTransactionManager jpa(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

		@Bean
		@Lazy
		JdbcTransactionManager lazy(DataSource database) {
			JdbcTransactionManager manager = new JdbcTransactionManager(database);
			manager.setTransactionExecutionListeners(List.of());
			return manager;
		}

		@Override
		public Duration place(RpcContext context) {
			return handler.get();
		}

		@Override
		public Duration remaining() {
			return RpcContext.current().remaining();
		}

	}

}
