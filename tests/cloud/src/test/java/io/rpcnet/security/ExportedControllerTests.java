package io.rpcnet.security;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for the warnings about web security that does not apply to RPC calls.
 */
@Tag("whole")
class ExportedControllerTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.webServer()
		.properties("rpcnet.warnings.fail=true", "rpcnet.warnings.ignore=plaintext");

	@Test
	void controllerBehindAFilterChainNeedsARule() {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(Shop.class))
			.withMessageContainingAll("[Orders]", "[bypassed-filter-chain]");
	}

	@Test
	void opaqueTokensAreReported() {
		String opaque = "--spring.security.oauth2.resourceserver.opaquetoken.";
		assertThatRuntimeException()
			.isThrownBy(() -> this.nodes.start(Shop.class, "--rpcnet.security.default-rule=permit",
					opaque + "introspection-uri=http://127.0.0.1:1", opaque + "client-id=shop",
					opaque + "client-secret=test"))
			.withMessageContaining("[unverified-tokens]")
			.withMessageNotContaining("[bypassed-filter-chain]");
	}

	interface Orders {

		int count();

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	static class Shop implements Orders {

		@Override
		public int count() {
			return 1;
		}

	}

}
