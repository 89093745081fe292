package io.rpcnet.transport;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroupsPostProcessor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;

import io.rpcnet.Gate;
import io.rpcnet.TestCertificates;
import io.rpcnet.internal.connection.RSocketRpcServer;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.operations.endpoint.TransportHealthIndicator;
import io.rpcnet.internal.operations.view.CertificateReport;
import io.rpcnet.internal.tls.ChainCertificate;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.service.RpcServiceAutoConfiguration;
import io.rpcnet.tls.CertificatesAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link TransportHealthAutoConfiguration}.
 */
class TransportHealthAutoConfigurationTests {

	@TempDir
	private static Path directory;

	private static String[] certificate;

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, TransportAutoConfiguration.class,
				RpcServiceAutoConfiguration.class, TransportHealthAutoConfiguration.class))
		.withPropertyValues(certificate)
		.withPropertyValues("rpcnet.server.enabled=true", "rpcnet.server.address=127.0.0.1", "rpcnet.server.port=0",
				"rpcnet.server.ssl.bundle=node");

	@BeforeAll
	static void writeCertificate() {
		certificate = new TestCertificates().write(directory, "node");
	}

	@Test
	void whenACertificatePropertyIsInvalidThenStartupFailsEvenWithoutTls() {
		this.contextRunner.withConfiguration(AutoConfigurations.of(CertificatesAutoConfiguration.class))
			.withPropertyValues("rpcnet.server.ssl.bundle=", "rpcnet.server.ssl.enabled=false",
					"rpcnet.certificates.check-interval=0")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("rpcnet.certificates.check-interval"));
	}

	@Test
	void listenerThatListensIsUp() {
		this.contextRunner.run((context) -> {
			Health health = health(context);
			assertThat(health.getStatus()).isEqualTo(Status.UP);
			assertThat(health.getDetails())
				.containsEntry("listener", context.getBean(RpcServer.class).advertisedAddress())
				.containsEntry("connections", 0)
				.containsEntry("eventLoops", 1);
		});
	}

	@Test
	void certificatesAreTold() {
		this.contextRunner.run((context) -> {
			ChainCertificate used = context.getBean(TlsContexts.class).certificates().get(0);
			assertThat(health(context).getDetails()).extractingByKey("certificates", InstanceOfAssertFactories.MAP)
				.containsExactly(Map.entry("node/ssl", "valid until " + used.notAfter()));
		});
	}

	@Test
	void expiredCertificateIsToldAndDecidesNothing() {
		RpcServer server = mock();
		given(server.advertisedAddress()).willReturn("127.0.0.1:7945");
		Instant expiry = Instant.parse("2026-01-02T03:04:05Z");
		ChainCertificate expired = new ChainCertificate("node", "ssl", "CN=a", "CN=b", "1", expiry.minusSeconds(9),
				expiry, List.of(), expiry);
		Health health = new TransportHealthIndicator(server, Map::of,
				new CertificateReport(() -> List.of(expired), UnaryOperator.identity(), List::of, List::of),
				InstantSource.fixed(expiry.plusSeconds(1)))
			.health();
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		assertThat(health.getDetails())
			.containsEntry("certificates", Map.of("node/ssl", "expired on 2026-01-02T03:04:05Z"))
			.containsEntry("expiringCertificates", List.of("node/ssl"))
			.containsEntry("expiredCertificates", List.of("node/ssl"));
	}

	@Test
	void loopThatIsBlockedIsNamedAndDownUntilItTurns() {
		this.contextRunner.run((context) -> {
			Map<String, Executor> loops = context.getBean(EventLoops.class).running();
			Gate gate = new Gate();
			synchronized (gate) {
				loops.values().iterator().next().execute(gate::pass);
				Health health = health(context);
				assertThat(health.getStatus()).isEqualTo(Status.DOWN);
				assertThat(health.getDetails()).containsEntry("stuckEventLoops", List.of("rpcnet-io-1"))
					.extractingByKey("reason", InstanceOfAssertFactories.STRING)
					.contains("800 ms");
				assertThat(health(context).getStatus()).isEqualTo(Status.DOWN);
			}
			Awaitility.await().until(() -> health(context).getStatus().equals(Status.UP));
		});
	}

	@Test
	void listenerThatHasStoppedIsDownAndSaysSo() {
		this.contextRunner.run((context) -> {
			context.getBean(RSocketRpcServer.class).stop();
			assertThat(health(context).getStatus()).isEqualTo(Status.DOWN);
			assertThat(health(context).getDetails()).containsEntry("listener", "The RPC listener is not running");
		});
	}

	@Test
	void whenTheApplicationStopsThenIsUpUntilTheWebServerHasResponded() {
		AtomicReference<HealthIndicator> indicator = new AtomicReference<>();
		AtomicReference<Health> last = new AtomicReference<>();
		this.contextRunner.withBean(LastRequest.class, () -> new LastRequest(() -> last.set(indicator.get().health())))
			.run((context) -> indicator.set(context.getBean(TransportHealthIndicator.class)));
		assertThat(last.get().getStatus()).isEqualTo(Status.UP);
		assertThat(last.get().getDetails()).containsEntry("listener", "The RPC listener is not running");
	}

	@Test
	void listenerWhoseEventLoopsHaveEndedIsDownAndSaysSo() {
		this.contextRunner.run((context) -> {
			context.getBean(EventLoops.class).close();
			Awaitility.await()
				.untilAsserted(() -> assertThat(health(context).getDetails()).containsKey("stuckEventLoops"));
			assertThat(health(context).getStatus()).isEqualTo(Status.DOWN);
		});
	}

	@Test
	void nothingIsToldWithoutAListener() {
		this.contextRunner.withPropertyValues("rpcnet.server.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(HealthIndicator.class));
	}

	@Test
	void listenerOfTheApplicationIsAskedWithoutStartingLoops() {
		RpcServer server = mock();
		given(server.advertisedAddress()).willReturn("example.com:1");
		this.contextRunner.withBean(RpcServer.class, () -> server).run((context) -> {
			assertThat(health(context).getDetails()).containsEntry("listener", "example.com:1");
			assertThat(context.getBeanFactory().getSingletonNames()).doesNotContain("rpcEventLoops");
		});
	}

	@Test
	void indicatorCanBeSwitchedOff() {
		this.contextRunner.withPropertyValues("management.health.rpcnet.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed()
				.doesNotHaveBean(HealthIndicator.class)
				.doesNotHaveBean(HealthEndpointGroupsPostProcessor.class));
	}

	@Test
	void applicationStartsWithoutBootsHealth() {
		this.contextRunner.withClassLoader(new FilteredClassLoader(HealthIndicator.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(TransportHealthIndicator.class));
	}

	@Test
	void healthIsThereWithoutActuator() {
		this.contextRunner.withClassLoader(new FilteredClassLoader("org.springframework.boot.actuate"))
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(TransportHealthIndicator.class)
				.doesNotHaveBean(HealthEndpointGroupsPostProcessor.class));
	}

	@Test
	void whenUserDefinesTheIndicatorThenOursStepsBack() {
		this.contextRunner.withBean("rpcnetHealthIndicator", HealthIndicator.class, () -> () -> Health.up().build())
			.run((context) -> assertThat(context).hasSingleBean(HealthIndicator.class)
				.doesNotHaveBean(TransportHealthIndicator.class));
	}

	private static Health health(AssertableApplicationContext context) {
		return context.getBean(TransportHealthIndicator.class).health();
	}

	/**
	 * Stops like a web server that has answered its last request.
	 */
	private static final class LastRequest implements SmartLifecycle {

		private final Runnable probe;

		private LastRequest(Runnable probe) {
			this.probe = probe;
		}

		@Override
		public int getPhase() {
			return DEFAULT_PHASE - 1024;
		}

		@Override
		public void start() {
		}

		@Override
		public void stop() {
			this.probe.run();
		}

		@Override
		public boolean isRunning() {
			return true;
		}

	}

}
