package io.rpcnet.cli;

import java.nio.file.Path;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.Timeouts;
import io.rpcnet.internal.cli.session.NodeMessages;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a real node sends the text of {@link NodeMessages#UNTRUSTED_DIRECTOR}, and
 * that the CLI recognizes it.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class UntrustedDirectorTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.security.identities[operator.example.com]=rpcnet:read");

	private final TestCertificates certificates = new TestCertificates();

	@Test
	void whenNodeDoesNotTrustTheConnectedNodeThenAdviceIsToUseADirector(CapturedOutput output) {
		ConfigurableApplicationContext connected = start("--rpcnet.node.label=connected");
		start("--rpcnet.node.label=other", NodesExtension.seed(connected));
		Path files = this.nodes.newDirectory();
		this.certificates.write(files, "operator", this.certificates.named("operator.example.com"));
		String[] command = { "--to", "127.0.0.1:" + connected.getBean(RpcServer.class).address().getPort(), "--ca",
				files + "/ca.pem", "--certificate", files + "/cert.pem", "--key", files + "/key.pem" };
		Awaitility.await()
			.atMost(Timeouts.SOON)
			.untilAsserted(() -> assertThat(CommandRun.of(command).err())
				.contains("other denies access: it does not trust the connected node"));
		assertThat(output).contains("was denied a query on behalf of an operator: grant it 'rpcnet:read'")
			.doesNotContain("does not list this director");
	}

	private ConfigurableApplicationContext start(String... arguments) {
		return this.nodes.start(Worker.class,
				this.nodes.certificate(this.certificates, this.certificates.node("worker")), arguments);
	}

	@EnableAutoConfiguration
	@Import(Clock.class)
	static class Worker {

	}

	@RpcService
	@RpcContract(name = "cli.Clock")
	public static class Clock {

		public long now() {
			return System.currentTimeMillis();
		}

	}

}
