package io.rpcnet.internal.check.migration;

import jakarta.validation.constraints.NotBlank;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

	private static final String ENTITY_MANAGER = "--rpcnet.server.handlers.open-entity-manager=";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.webServer()
		.properties("rpcnet.warnings.fail=true", "rpcnet.warnings.ignore=plaintext");

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void defaultsAreHarmlessOnceTheEntityManagerIsChosen(boolean open) {
		assertThatNoException().isThrownBy(() -> this.nodes.start(Shop.class, ENTITY_MANAGER + open));
	}

	@Test
	void openInViewIsHarmless() {
		assertThatNoException().isThrownBy(() -> this.nodes.start(Shop.class));
	}

	@Test
	void disabledOpenInViewIsHarmless() {
		assertThatNoException().isThrownBy(() -> this.nodes.start(Shop.class, "--spring.jpa.open-in-view=false"));
	}

	@Test
	void validationOfResultsWithoutAProxyIsReported() {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(PlainShop.class, ENTITY_MANAGER + true))
			.satisfies((failure) -> WarningItems.assertReported(failure.getCause().getMessage(),
					"!Greeter/results return values of .greet."));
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
