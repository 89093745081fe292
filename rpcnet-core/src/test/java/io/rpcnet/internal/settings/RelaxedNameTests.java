package io.rpcnet.internal.settings;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RelaxedName}.
 */
class RelaxedNameTests {

	@ParameterizedTest
	@CsvSource({ "shop.Stock, shop.Stocks", "demo.Greeter, demo.Greeting", "Stock, shop.Stock",
			"shop.Stock.levels, shop.Stock.level" })
	void suggestsWhatMayBeMeant(String name, String meant) {
		assertThat(RelaxedName.similar(name, List.of("shop.Orders", meant))).isEqualTo(meant);
	}

	@ParameterizedTest
	@CsvSource({ "shop.Stock, shop.Orders", "com.example.accounts.Users, com.example.accounts.Orders",
			"shop.Stock.priceOf, shop.Stock.reserve" })
	void suggestsNothingElse(String name, String other) {
		assertThat(RelaxedName.similar(name, List.of(other))).isNull();
	}

	@Test
	void suggestsNothingOutOfNothing() {
		assertThat(RelaxedName.similar("shop.Stock", List.of())).isNull();
	}

}
