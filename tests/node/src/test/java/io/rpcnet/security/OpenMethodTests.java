package io.rpcnet.security;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the nodes on which an invalid token can still call an open method.
 */
@Tag("slow")
class OpenMethodTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.dev.enabled=true", "rpcnet.security.default-rule=permit", "rpcnet.client.timeout=1m",
				"rpcnet.client.wait-for-worker=1m", "rpcnet.client.token.value=of-another-issuer");

	private Desk start(String... arguments) {
		ConfigurableApplicationContext node = this.nodes.properties("rpcnet.dev.directory=" + this.nodes.newDirectory())
			.start(Application.class, arguments);
		return node.getBean(RpcClientFactory.class).create(Desk.class);
	}

	@Test
	void developmentModeIgnoresTheTokenOfAnotherIssuer() {
		assertThat(start().isAnonymous()).isTrue();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void whenRulesAreNotEnforcedThenTheCallIsOnlyReported(CapturedOutput output) {
		Desk desk = start("--rpcnet.security.enforce=false",
				"--spring.security.oauth2.resourceserver.jwt.jwk-set-uri=http://127.0.0.1:1/keys");
		assertThat(desk.isAnonymous()).isTrue();
		await().atMost(SOON).untilAsserted(() -> assertThat(output).contains("send a valid token, or none"));
	}

	@RpcContract(name = "open.Desk")
	interface Desk {

		boolean isAnonymous();

	}

	@RpcService
	@EnableAutoConfiguration
	static class Application implements Desk {

		@Override
		public boolean isAnonymous() {
			return RpcContext.current().principal() == null;
		}

	}

}
