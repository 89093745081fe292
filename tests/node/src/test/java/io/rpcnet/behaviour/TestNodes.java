package io.rpcnet.behaviour;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import jakarta.validation.Validation;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;

import io.rpcnet.NodesExtension;
import io.rpcnet.TestCertificates;
import io.rpcnet.client.ImportRpcClients;

/**
 * Starts nodes with mutual TLS and gossip. Each node initially trusts two certificate
 * authorities (CAs), as during a CA rotation.
 */
public final class TestNodes implements AutoCloseable {

	static final TestCertificates OLD_CA = new TestCertificates();

	static final TestCertificates CA = new TestCertificates();

	static final List<TestCertificates> BOTH_CAS = List.of(OLD_CA, CA);

	// No timeout may end a call or a connection while a test waits
	private final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.server.ssl.bundle=node", "rpcnet.client.timeout=5m", "rpcnet.client.wait-for-worker=5m",
				"rpcnet.client.keepalive-max-lifetime=5m", "rpcnet.lifecycle.drain-timeout=2m",
				"rpcnet.lifecycle.stream-drain-timeout=2m", "spring.lifecycle.timeout-per-shutdown-phase=3m",
				"rpcnet.errors.classes.%s=%s".formatted(AccountLockedException.TYPE,
						AccountLockedException.class.getName()));

	private final Ledger ledger = new Ledger();

	private final List<ConfigurableApplicationContext> running = new ArrayList<>();

	/** Add default properties of all nodes. */
	void properties(String... properties) {
		this.nodes.properties(properties);
	}

	Ledger ledger() {
		return this.ledger;
	}

	public TestNode start(Class<?> application, String name, String... arguments) {
		return start(application, name, CA, List.of(arguments));
	}

	TestNode start(Class<?> application, String name, TestCertificates issuer, List<String> arguments) {
		Path directory = this.nodes.newDirectory();
		ConfigurableApplicationContext context = this.nodes.start(application,
				(builder) -> builder.properties(TestNode.writeBundle(directory, name, issuer, BOTH_CAS))
					.properties("rpcnet.node.label=" + name)
					.initializers((starting) -> starting.getBeanFactory().registerSingleton("ledger", this.ledger)),
				arguments.toArray(String[]::new));
		this.running.add(context);
		return new TestNode(name, context, directory);
	}

	/** Begin the shutdown of all nodes at once, because each waits for gossip. */
	void shutDown() {
		this.running.forEach(TestNode::shutDown);
		this.running.clear();
	}

	@Override
	public void close() {
		shutDown();
		this.nodes.close();
	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = { Jobs.class, Reports.class, Reports.Neighbour.class, Pieces.class, Shop.class,
			Vault.class, Prices.class })
	static class CallerApplication {

	}

	@EnableAutoConfiguration
	public static class DirectorApplication {

	}

	@EnableAutoConfiguration
	@Import({ JobsService.class, Reports.Service.class, Reports.NeighbourService.class, Pieces.Service.class })
	public static class WorkerApplication {

	}

	@EnableAutoConfiguration
	@Import({ JobsService.class, ShopService.class, Vault.Service.class, Feed.Service.class, Prices.Service.class,
			ShopService.Interceptor.class })
	public static class ShopApplication {

		@Bean
		static MethodValidationPostProcessor methodValidation() {
			MethodValidationPostProcessor validation = new MethodValidationPostProcessor();
			validation.setProxyTargetClass(true);
			// By default, the first call creates it, and reads files on its event loop
			validation.setValidatorFactory(Validation.buildDefaultValidatorFactory());
			return validation;
		}

	}

}
