package io.rpcnet.lifecycle;

import java.util.concurrent.CompletableFuture;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a stopped application holds no connection, and works when it is started
 * again.
 */
@Tag("slow")
class StoppedApplicationTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls().properties("rpcnet.client.wait-for-worker=30s");

	@Test
	void whenCallerIsStoppedThenItDisconnectsUntilItStarts() {
		ConfigurableApplicationContext worker = start(Worker.class, "--rpcnet.cluster.enabled=false");
		ConfigurableApplicationContext caller = start(Caller.class,
				"--rpcnet.client.contracts.[stopped.Stock].addresses=" + address(worker));
		assertCalls(caller);
		stop(caller);
		Awaitility.await().until(() -> worker.getBean(RpcServer.class).connections() == 0);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> assertCalls(caller))
			.withMessage("No node for 'stopped.Stock': this application is stopped.");
		caller.start();
		assertCalls(caller);
	}

	@Test
	void whenMembersStartAgainThenTheyCallEachOther() {
		ConfigurableApplicationContext seed = start(Caller.class, "--rpcnet.cluster.enabled=true");
		ConfigurableApplicationContext worker = start(CallingWorker.class, NodesExtension.seed(seed));
		ConfigurableApplicationContext caller = start(Caller.class, NodesExtension.seed(seed));
		assertCalls(caller, worker);
		stop(caller, worker);
		worker.start();
		caller.start();
		assertCalls(seed, caller, worker);
	}

	@Test
	void whenPausedThenCallsWorkAndRestartBringsServicesBack() {
		ConfigurableApplicationContext worker = start(CallingWorker.class);
		ConfigurableApplicationContext caller = start(Caller.class, NodesExtension.seed(worker));
		assertCalls(caller);
		caller.pause();
		assertCalls(caller);
		worker.pause();
		worker.restart();
		assertCalls(worker);
	}

	@Test
	void whenDirectorsAndAttachedWorkerStartAgainThenCallsAreForwarded() throws Exception {
		try (Relay toNear = new Relay(); Relay toFar = new Relay()) {
			ConfigurableApplicationContext far = start(Director.class, "--rpcnet.node.role=director",
					"--rpcnet.director.forward=stopped.*", "--rpcnet.director.attach.[node.example.com]=stopped.Stock",
					"--rpcnet.director.withhold-tokens=true");
			toFar.leadTo(port(far));
			ConfigurableApplicationContext worker = start(Worker.class,
					"--rpcnet.node.attach-to=127.0.0.1:" + toFar.port());
			ConfigurableApplicationContext near = start(Director.class, "--rpcnet.node.role=director",
					"--rpcnet.director.forward=stopped.*", "--rpcnet.director.overflow=stopped.Stock",
					"--rpcnet.client.wait-for-worker=1s", "--rpcnet.director.regions[0].name=far",
					"--rpcnet.director.regions[0].directors=127.0.0.1:" + toFar.port());
			toNear.leadTo(port(near));
			ConfigurableApplicationContext caller = start(Caller.class,
					"--rpcnet.client.directors=127.0.0.1:" + toNear.port());
			Awaitility.await().ignoreExceptions().untilAsserted(() -> assertCalls(caller));
			stop(caller, near, worker, far);
			far.start();
			toFar.leadTo(port(far));
			worker.start();
			near.start();
			toNear.leadTo(port(near));
			caller.start();
			Awaitility.await().ignoreExceptions().untilAsserted(() -> assertCalls(caller));
		}
	}

	@Test
	void whenStartedAgainThenCertificatesAreStillReloaded() {
		TestCertificates authority = new TestCertificates();
		ConfigurableApplicationContext worker = this.nodes.start(CallingWorker.class,
				this.nodes.certificate(authority, authority.node("old")));
		stop(worker);
		worker.start();
		worker.getBean(SslBundleRegistry.class).updateBundle("node", authority.bundle("new"));
		Awaitility.await().until(() -> !worker.getBean(RpcCertificates.class).updates().isEmpty());
		assertCalls(worker);
	}

	private ConfigurableApplicationContext start(Class<?> application, String... arguments) {
		return this.nodes.start(application, this.nodes.certificate("node.example.com"), arguments);
	}

	private static void stop(ConfigurableApplicationContext... applications) {
		for (ConfigurableApplicationContext application : applications) {
			application.stop();
			Awaitility.await().until(application.getBean(EventLoops.class).group()::isTerminated);
		}
	}

	private static void assertCalls(ConfigurableApplicationContext... callers) {
		for (ConfigurableApplicationContext caller : callers) {
			assertThat(caller.getBean(Stock.class).count("tea")).isEqualTo(3);
		}
	}

	private static String address(ConfigurableApplicationContext node) {
		return node.getBean(RpcServer.class).advertisedAddress();
	}

	private static int port(ConfigurableApplicationContext node) {
		return node.getBean(RpcServer.class).address().getPort();
	}

	@RpcContract(name = "stopped.Stock")
	interface Stock {

		int count(String article);

		CompletableFuture<Article> find(String name);

	}

	record Article(String name) {
	}

	@RpcService
	static class StockService implements Stock {

		@Override
		public int count(String article) {
			return article.length();
		}

		@Override
		public CompletableFuture<Article> find(String name) {
			return CompletableFuture.completedFuture(new Article(name));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Director {

	}

	@Import(StockService.class)
	static class Worker extends Director {

	}

	@ImportRpcClients(types = Stock.class)
	static class Caller extends Director {

	}

	@Import(StockService.class)
	static class CallingWorker extends Caller {

	}

}
