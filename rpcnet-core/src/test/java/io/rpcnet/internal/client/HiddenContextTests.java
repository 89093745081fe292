package io.rpcnet.internal.client;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HiddenContext}.
 */
class HiddenContextTests {

	@AfterEach
	void disablePropagation() {
		Hooks.disableAutomaticContextPropagation();
	}

	@Test
	void onlyTheFirst200CallsGetAnOperator() {
		Hooks.enableAutomaticContextPropagation();
		HiddenContext hidden = new HiddenContext();
		Mono<Object> result = Mono.never();
		for (int i = 0; i < 200; i++) {
			assertThat(hidden.check("Stock.count", result)).isNotSameAs(result);
		}
		assertThat(hidden.check("Stock.count", result)).isSameAs(result);
	}

}
