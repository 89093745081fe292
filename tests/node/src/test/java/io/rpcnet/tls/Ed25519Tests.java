package io.rpcnet.tls;

import io.netty.handler.ssl.OpenSsl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.client.ImportRpcClients;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for nodes with Ed25519 keys, which BoringSSL does not support.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class Ed25519Tests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls().properties("rpcnet.client.wait-for-worker=1m");

	private final TestCertificates authority = new TestCertificates();

	@Test
	void whenBoringSslIsThereThenNodesUseTheTlsOfTheJdkAndSaySoOnce(CapturedOutput output) {
		assertThat(OpenSsl.isAvailable()).isTrue();
		ConfigurableApplicationContext server = start(Server.class, "--rpcnet.node.role=worker");
		assertThat(output).containsOnlyOnce("SSL bundle 'node' has Ed25519 keys");
		ConfigurableApplicationContext client = start(Client.class, NodesExtension.seed(server));
		assertThat(client.getBean(Echo.class).echo("a")).isEqualTo("a");
	}

	private ConfigurableApplicationContext start(Class<?> application, String argument) {
		return this.nodes.start(application, this.nodes.certificate(this.authority, this.authority.ed25519("node")),
				argument);
	}

	@RpcContract(name = "ed25519.Echo")
	interface Echo {

		String echo(String text);

	}

	@RpcService
	static class EchoService implements Echo {

		@Override
		public String echo(String text) {
			return text;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(EchoService.class)
	static class Server {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Echo.class)
	static class Client {

	}

}
