package io.rpcnet.lifecycle;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.netty.pkitesting.X509Bundle;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.SaturatedPools;
import io.rpcnet.TestCertificates;
import io.rpcnet.cluster.WorkerRegistry;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that RpcNet works while the application occupies all shared thread pools.
 */
@ExtendWith(OutputCaptureExtension.class)
class SaturatedPoolsTests {

	private static final String ADDRESSES = "--rpcnet.client.contracts.test-names.addresses=";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.client.timeout=1m", "rpcnet.client.wait-for-worker=1m", "rpcnet.node.label=node",
				"rpcnet.server.ssl.bundle=node");

	private final TestCertificates authority = new TestCertificates();

	private SaturatedPools pools;

	@BeforeEach
	void saturate() {
		this.pools = new SaturatedPools();
	}

	@AfterEach
	void release() {
		this.pools.close();
	}

	@Test
	void discoveryTimeoutsAndShutdownWork() {
		ConfigurableApplicationContext server = start(Names.Server.class);
		ConfigurableApplicationContext member = start(Names.Caller.class, NodesExtension.seed(server));
		for (ConfigurableApplicationContext caller : List.of(member,
				start(Names.Caller.class, ADDRESSES + "dns:localhost:" + port(server)))) {
			Names names = caller.getBean(Names.class);
			assertThat(names.nameLater().block(SOON)).isEqualTo("node");
			assertTimesOut(names.never());
			assertTimesOut(names.endless().then());
		}
		CompletableFuture<Void> closed = CompletableFuture.runAsync(server::close, (task) -> new Thread(task).start());
		assertThat(closed).succeedsWithin(SOON);
		Awaitility.await().atMost(SOON).until(() -> member.getBean(WorkerRegistry.class).all().isEmpty());
	}

	@Test
	@Tag("slow")
	void revokedCertificateIsRejectedUntilItIsRotated() throws IOException {
		Path directory = this.nodes.newDirectory();
		Path revoked = this.nodes.newDirectory().resolve("revoked");
		X509Bundle stolen = this.authority.named("localhost");
		ConfigurableApplicationContext server = this.nodes.start(Names.Server.class,
				(builder) -> builder.properties(this.authority.write(directory, "node", stolen)),
				"--spring.ssl.bundle.pem.node.reload-on-update=true",
				"--spring.ssl.bundle.watch.file.quiet-period=200ms");
		ConfigurableApplicationContext caller = start(Names.Caller.class, ADDRESSES + "localhost:" + port(server),
				"--rpcnet.certificates.revoked=optional:file:" + revoked);
		assertThat(caller.getBean(Names.class).nameLater().block(SOON)).isEqualTo("node");
		Files.writeString(revoked, stolen.getCertificate().getSerialNumber().toString(16));
		Awaitility.await().atMost(SOON).until(() -> caller.getBean(ClientRuntime.class).openConnections() == 0);
		this.authority.write(directory, "node", this.authority.named("localhost"));
		assertThat(caller.getBean(Names.class).nameLater().block(SOON)).isEqualTo("node");
	}

	@Test
	@Tag("slow")
	void keepaliveEndsOnlyTheConnectionToAFrozenServer() throws IOException {
		try (Relay link = new Relay()) {
			link.leadTo(port(start(Names.Server.class)));
			Names names = start(Names.Caller.class, ADDRESSES + "localhost:" + link.port(),
					"--rpcnet.client.keepalive-interval=500ms", "--rpcnet.client.keepalive-max-lifetime=3s")
				.getBean(Names.class);
			names.nameLater().block(SOON);
			CompletableFuture<Void> stream = names.endless().then().toFuture();
			Awaitility.await().atMost(SOON).during(Duration.ofSeconds(5)).until(() -> !stream.isDone());
			link.freeze();
			assertThat(stream).failsWithin(SOON)
				.withThrowableThat()
				.havingCause()
				.hasFieldOrPropertyWithValue("status", RpcStatus.ABORTED);
		}
	}

	@Test
	@Tag("slow")
	void connectionWithoutSetupIsClosed(CapturedOutput output) throws IOException {
		ConfigurableApplicationContext server = start(Names.Server.class, "--rpcnet.server.ssl.enabled=false",
				"--rpcnet.cluster.enabled=false", "--rpcnet.server.setup-timeout=200ms");
		try (Socket idle = new Socket(InetAddress.getLoopbackAddress(), port(server))) {
			idle.setSoTimeout((int) SOON.toMillis());
			assertThat(idle.getInputStream().read()).isEqualTo(-1);
		}
		assertThat(output).contains("no SETUP within 'rpcnet.server.setup-timeout'");
	}

	private static void assertTimesOut(Mono<?> call) {
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(
					() -> call.contextWrite(RpcContext.ofDeadlineAfter(Duration.ofMillis(100))::putInto).block(SOON))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.DEADLINE_EXCEEDED));
	}

	private ConfigurableApplicationContext start(Class<?> application, String... arguments) {
		return this.nodes.start(application, certificate(), arguments);
	}

	private Consumer<SpringApplicationBuilder> certificate() {
		return this.nodes.certificate(this.authority, this.authority.named("localhost"));
	}

	private static int port(ConfigurableApplicationContext server) {
		return server.getBean(RpcServer.class).address().getPort();
	}

}
