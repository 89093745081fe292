package io.rpcnet.security;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for the warnings about web security that does not apply to RPC calls.
 */
@Tag("slow")
class ExportedControllerTests {

	@Test
	void controllerBehindAFilterChainNeedsARule() {
		assertThatRuntimeException().isThrownBy(() -> start(Shop.class))
			.withMessageContainingAll("[Orders]", "[bypassed-filter-chain]");
	}

	@Test
	void serviceBehindAFilterChainNeedsARule() {
		assertThatRuntimeException().isThrownBy(() -> start(OrderService.class))
			.withMessageContainingAll("@PreAuthorize of a controller", "[bypassed-filter-chain:Orders]");
	}

	@Test
	void preAuthorizeOnEachMethodReplacesARule() {
		assertThatNoException().isThrownBy(() -> start(SecuredShop.class));
	}

	@ParameterizedTest
	@ValueSource(classes = { AnnotatedShop.class, PartlySecuredShop.class })
	void whenMethodSecurityIsOffOrMissesAMethodThenWarns(Class<?> application) {
		assertThatRuntimeException().isThrownBy(() -> start(application))
			.withMessageContaining("[bypassed-filter-chain]");
	}

	@Test
	void opaqueTokensAreReported() {
		String opaque = "--spring.security.oauth2.resourceserver.opaquetoken.";
		assertThatRuntimeException()
			.isThrownBy(() -> start(Shop.class, "--rpcnet.security.default-rule=permit",
					opaque + "introspection-uri=http://127.0.0.1:1", opaque + "client-id=shop",
					opaque + "client-secret=test"))
			.withMessageContainingAll("[unverified-tokens]", "'rpcnet.security.introspection.tokens'")
			.withMessageNotContaining("[bypassed-filter-chain]");
	}

	private static void start(Class<?> application, String... arguments) {
		new SpringApplicationBuilder(application)
			.properties("server.address=127.0.0.1", "server.port=0", "rpcnet.server.address=127.0.0.1",
					"rpcnet.server.port=0", "rpcnet.server.ssl.enabled=false", "rpcnet.cluster.enabled=false",
					"rpcnet.warnings.fail=true", "rpcnet.warnings.ignore=plaintext")
			.run(arguments)
			.close();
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

	@RpcService
	@RestController
	static class AnnotatedShop extends Shop {

		@Override
		@PreAuthorize("hasRole('CLERK')")
		public int count() {
			return 1;
		}

	}

	@RpcService
	@RestController
	@EnableMethodSecurity
	static class SecuredShop extends AnnotatedShop {

	}

	@RpcService
	@EnableAutoConfiguration
	static class OrderService implements Orders {

		@Override
		public int count() {
			return 1;
		}

	}

	interface Refunds {

		int open();

		int closed();

	}

	@RpcService
	@RestController
	@EnableMethodSecurity
	@EnableAutoConfiguration
	static class PartlySecuredShop implements Refunds {

		@Override
		@PreAuthorize("hasRole('CLERK')")
		public int open() {
			return 1;
		}

		@Override
		public int closed() {
			return 1;
		}

	}

}
