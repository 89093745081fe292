package io.rpcnet.internal.client.context;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ContextWarnings}.
 */
class ContextWarningsTests {

	@AfterEach
	void disablePropagation() {
		Hooks.disableAutomaticContextPropagation();
	}

	@Test
	void onlyTheFirst200CallsGetAnOperator() {
		Hooks.enableAutomaticContextPropagation();
		ContextWarnings warnings = new ContextWarnings();
		Mono<Object> result = Mono.never();
		for (int i = 0; i < 200; i++) {
			assertThat(warnings.checkHidden("Stock.count", result)).isNotSameAs(result);
		}
		assertThat(warnings.checkHidden("Stock.count", result)).isSameAs(result);
	}

}
