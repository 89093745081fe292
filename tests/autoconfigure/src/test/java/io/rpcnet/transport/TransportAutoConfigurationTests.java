package io.rpcnet.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.rsocket.RSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.RSocketRpcServer;
import io.rpcnet.internal.connection.TestConnections;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.service.RpcServiceAutoConfiguration;
import io.rpcnet.settings.SettingsAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link TransportAutoConfiguration}, and for failures to start the listener.
 */
class TransportAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, TransportAutoConfiguration.class,
				RpcServiceAutoConfiguration.class))
		.withBean(Greeter.class)
		.withPropertyValues("rpcnet.server.port=0", "rpcnet.server.ssl.enabled=false");

	@TempDir
	private Path folder;

	@Test
	void whenUserDefinesServerThenOursStepsBack() {
		this.contextRunner.withBean(RpcServer.class, () -> mock(RpcServer.class))
			.run((context) -> assertThat(context).hasSingleBean(RpcServer.class)
				.doesNotHaveBean(RSocketRpcServer.class));
	}

	@Test
	void portIsPublished() {
		this.contextRunner.run((context) -> assertThat(context.getBean(RpcServer.class).address().getPort())
			.isEqualTo(context.getEnvironment().getProperty("local.rpcnet.server.port", Integer.class)));
	}

	@Test
	void advertisedAddressIsNeverAWildcard() {
		this.contextRunner.run((context) -> assertThat(context.getBean(RpcServer.class).advertisedAddress())
			.doesNotStartWith("0.0.0.0")
			.doesNotStartWith("[0:0"));
		this.contextRunner
			.withPropertyValues("rpcnet.server.advertised-address=rpc.example.com", "rpcnet.server.advertised-port=443")
			.run((context) -> assertThat(context.getBean(RpcServer.class).advertisedAddress())
				.isEqualTo("rpc.example.com:443"));
	}

	@Test
	void portInUse() throws IOException {
		try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			int port = taken.getLocalPort();
			this.contextRunner.withPropertyValues("rpcnet.server.address=127.0.0.1", "rpcnet.server.port=" + port)
				.run((context) -> assertAnalysis(context.getStartupFailure(), List.of("127.0.0.1:" + port),
						String.valueOf(port), "'rpcnet.server.port'", "'rpcnet.server.address'"));
		}
	}

	@Test
	void noTlsConfiguration() {
		this.contextRunner.withPropertyValues("rpcnet.server.ssl.enabled=true")
			.run((context) -> assertAnalysis(context.getStartupFailure(), List.of("'rpcnet.server.ssl.bundle'"),
					"'rpcnet.server.ssl.bundle'", "'spring.ssl.bundle'", "'rpcnet.dev.enabled=true'",
					"'rpcnet.server.ssl.enabled=false'"));
	}

	@Test
	void emptyNameOfABundleIsNone() {
		this.contextRunner.withConfiguration(AutoConfigurations.of(SettingsAutoConfiguration.class))
			.withPropertyValues("rpcnet.server.ssl.enabled=true", "rpcnet.server.ssl.bundle=")
			.run((context) -> assertAnalysis(context.getStartupFailure(), List.of("'rpcnet.server.ssl.bundle'")));
	}

	@Test
	void unknownBundle() {
		this.contextRunner.withPropertyValues("rpcnet.server.ssl.enabled=true", "rpcnet.server.ssl.bundle=none")
			.run((context) -> assertAnalysis(context.getStartupFailure(),
					List.of("'none'", "'rpcnet.server.ssl.bundle'"), "'spring.ssl.bundle.pem.none'",
					"'spring.ssl.bundle.jks.none'"));
	}

	@Test
	void unreadableCertificate() throws IOException {
		Path garbage = Files.writeString(this.folder.resolve("node.pem"), "garbage");
		this.contextRunner
			.withPropertyValues("rpcnet.server.ssl.enabled=true", "rpcnet.server.ssl.bundle=node",
					"spring.ssl.bundle.pem.node.keystore.certificate=" + garbage.toUri(),
					"spring.ssl.bundle.pem.node.keystore.private-key=" + garbage.toUri())
			.run((context) -> {
				assertThat(context.getStartupFailure()).rootCause().isNotNull();
				assertAnalysis(context.getStartupFailure(), List.of("'node'", "'rpcnet.server.ssl.bundle'"));
			});
	}

	@Test
	void twoServicesExportOneRoute() {
		this.contextRunner.withBean(OtherGreeter.class)
			.run((context) -> assertAnalysis(context.getStartupFailure(),
					List.of("'start.Greeter.greet'", Greeter.class.getName(), OtherGreeter.class.getName()),
					"@RpcContract"));
	}

	@Test
	void twoServicesShareAnInterfaceBesideTheirContracts() {
		this.contextRunner.withBean(Tea.class)
			.withBean(Coffee.class)
			.run((context) -> assertAnalysis(context.getStartupFailure(), List.of(), "'Refreshable'", "@RpcContract"));
	}

	@Test
	void methodThatCannotBeExported() {
		this.contextRunner.withBean(Impossible.class)
			.run((context) -> assertAnalysis(context.getStartupFailure(),
					List.of(Impossible.class.getName(), "'Impossible.call'", "parameter 0"), "Flux"));
	}

	@Test
	void impossibleValueNamesItsKey() {
		this.contextRunner.withPropertyValues("rpcnet.server.address=no such host")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOfSatisfying(InvalidConfigurationPropertyValueException.class, (ex) -> {
					assertThat(ex.getName()).isEqualTo("rpcnet.server.address");
					assertThat(ex.getReason()).contains("IP address");
				}));
	}

	@Test
	void whenTimesAreEndlessThenConnectionsAreTaken() {
		String endless = "=1000000d";
		this.contextRunner
			.withPropertyValues("rpcnet.server.address=127.0.0.1", "rpcnet.server.setup-timeout" + endless,
					"rpcnet.server.idle-timeout" + endless, "rpcnet.server.max-connection-age" + endless)
			.run((context) -> {
				RSocket client = TestConnections
					.factory(() -> context.getBean(EventLoops.class), () -> null, PayloadCodecs.CBOR,
							Duration.ofSeconds(5), Duration.ofSeconds(15), 1024)
					.connect(context.getBean(RpcServer.class).advertisedAddress())
					.block();
				assertThat(client.isDisposed()).isFalse();
			});
	}

	private static void assertAnalysis(Throwable failure, List<String> description, String... action) {
		Throwable candidate = failure;
		while (candidate != null && !(candidate instanceof FailureAnalyzedException)) {
			candidate = candidate.getCause();
		}
		assertThat(candidate).as("analyzed cause of %s", failure).isNotNull();
		FailureAnalyzedException analyzed = (FailureAnalyzedException) candidate;
		description.forEach((part) -> assertThat(analyzed.getMessage()).contains(part));
		List.of(action).forEach((part) -> assertThat(analyzed.analysis().getAction()).contains(part));
	}

	@RpcContract(name = "start.Greeter")
	interface GreeterContract {

		String greet(String name);

	}

	@RpcService
	static class Greeter implements GreeterContract {

		@Override
		public String greet(String name) {
			return name;
		}

	}

	@RpcService
	static class OtherGreeter implements GreeterContract {

		@Override
		public String greet(String name) {
			return name;
		}

	}

	interface Refreshable {

		void refresh();

	}

	interface Brews {

		void brew();

	}

	interface Roasts {

		void roast();

	}

	@RpcService
	static class Tea implements Brews, Refreshable {

		@Override
		public void brew() {
		}

		@Override
		public void refresh() {
		}

	}

	@RpcService
	static class Coffee implements Roasts, Refreshable {

		@Override
		public void roast() {
		}

		@Override
		public void refresh() {
		}

	}

	@RpcService
	public static class Impossible {

		public Mono<String> call(Mono<String> value) {
			return value;
		}

	}

}
