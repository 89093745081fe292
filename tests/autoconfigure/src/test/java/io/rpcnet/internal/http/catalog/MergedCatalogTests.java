package io.rpcnet.internal.http.catalog;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.rpcnet.internal.export.Catalog;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MergedCatalog}.
 */
class MergedCatalogTests {

	@ParameterizedTest
	@CsvSource({ "a b, a b c", "a b c, a b", "a, a", "'', a" })
	void appendedParametersAreNoConflict(String first, String second) {
		assertThat(MergedCatalog.conflict(List.of(worker(first), worker(second)))).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "a b, b a", "a, a b", "a b, a", "a, b" })
	void otherChangesAreAConflict(String first, String second) {
		assertThat(MergedCatalog.conflict(List.of(worker(first), worker(second))))
			.startsWith("'count' in version 1 takes [a");
	}

	private static Catalog.ContractEntry worker(String parameters) {
		List<String> names = parameters.isEmpty() ? null : List.of(parameters.split(" "));
		return new Catalog.ContractEntry("shop.Stock", 1,
				List.of(new Catalog.MethodEntry("count", "request-response", null, null, null, names, null, null)));
	}

}
