package io.rpcnet.internal.migration;

import jakarta.validation.constraints.NotBlank;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.resilience.annotation.ConcurrencyLimit;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcService;
import io.rpcnet.WarningItems;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link ControllerReview} with JPA and the advice of Spring itself.
 */
@Tag("slow")
class TransactionalControllerReviewTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.webServer()
		.properties("rpcnet.warnings.fail=true", "rpcnet.warnings.fail-level=2", "rpcnet.warnings.ignore=plaintext",
				"rpcnet.server.handlers.open-entity-manager=true");

	@Test
	void defaultsAreHarmless() {
		assertThatNoException().isThrownBy(() -> this.nodes.start(Shop.class));
	}

	@Test
	void validationOfResultsWithoutAProxyIsReported() {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(PlainShop.class))
			.satisfies((failure) -> WarningItems.assertReported(failure.getMessage(),
					"Greeter/results return values of .greet."));
	}

	public interface Greeter {

		@PostMapping("/greet")
		@NotBlank
		String greet(String name);

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	static class PlainShop implements Greeter {

		@Override
		public String greet(String name) {
			return name;
		}

	}

	@RpcService
	@RestController
	@EnableAutoConfiguration
	@EnableResilientMethods
	@Validated
	static class Shop implements Greeter {

		@Override
		@Transactional
		@Retryable
		@ConcurrencyLimit(1)
		public String greet(String name) {
			return name;
		}

	}

}
