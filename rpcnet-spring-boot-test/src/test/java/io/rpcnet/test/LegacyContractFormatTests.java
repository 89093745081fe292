package io.rpcnet.test;

import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.NonNull;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import reactor.core.publisher.Flux;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LegacyContractFormat}, with a file that commit 9200900a wrote.
 */
class LegacyContractFormatTests {

	private static JsonNode released() throws IOException {
		byte[] content = new ClassPathResource("format-1/rpcnet-contracts.json").getContentAsByteArray();
		return KnownContracts.parse(content).contracts().get("Warehouse v1");
	}

	@Test
	void unchangedContractPasses() throws IOException {
		ContractComparison.Result nothing = new ContractComparison.Result(List.of(), List.of());
		assertThat(Descriptions.compare(released(), Descriptions.of(Warehouse.class))).isEqualTo(nothing);
		assertThat(Descriptions.compare(Warehouse.class, Warehouse.class)).isEqualTo(nothing);
	}

	@Test
	void changesThatTheFileCanShowAreFound() throws IOException {
		assertThat(Descriptions.compare(released(), Descriptions.of(Changed.class)).breaking()).containsExactly(
				"Shop v1: the method 'count' was removed, so its callers fail.",
				"Shop v1: the argument 'id' of 'find' changed from uuid to date, so calls to 'find' that send it may fail.",
				"Shop v1: the method 'save' was removed, so its callers fail.",
				"Shop v1: the argument 'filter' of 'search' may no longer be null, so calls to 'search' with null fail.",
				"Shop v1: the argument 'size' of 'watch' can no longer be 'LARGE', so calls to 'watch' that send it fail, or get the default constant.",
				"Shop v1: 'Added.pieces' was removed, so callers of 'watch' get null or zero for it.");
	}

	@NullUnmarked
	interface Changed {

		Optional<Warehouse.Item> find(LocalDate id);

		List<Warehouse.Item> search(@NonNull Map<String, Object> filter);

		Flux<Event> watch(Size size, Flux<Long> pieces);

		enum Size {

			SMALL

		}

		sealed interface Event {

			record Added() implements Event {
			}

		}

	}

}
