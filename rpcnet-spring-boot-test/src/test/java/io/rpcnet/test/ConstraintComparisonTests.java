package io.rpcnet.test;

import java.util.List;
import java.util.Map;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.validation.annotation.Validated;
import reactor.core.publisher.Flux;
import tools.jackson.databind.JsonNode;

import io.rpcnet.internal.schema.ContractDescription;
import io.rpcnet.internal.schema.PayloadSchemas;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConstraintComparison}, and for the constraints in descriptions.
 */
class ConstraintComparisonTests {

	@Test
	void newConstraintsCountOnlyWhereTheyAreEnforced() {
		assertThat(Descriptions.compare(Unconstrained.class, Constrained.class).breaking()).containsExactlyInAnyOrder(
				"Shop v1: 'Order.pieces' has the new constraint minimum 1, so calls to 'place' and 'placeAll' that violate it fail.",
				"Shop v1: 'Order.pieces' has the new constraint maximum 99, so calls to 'place' and 'placeAll' that violate it fail.",
				"Shop v1: 'Order.id' may no longer be null, so calls to 'update' with null fail.",
				"Shop v1: the argument 'email' of 'subscribe' has the new constraint @Email, so calls to 'subscribe' that violate it fail.");
		assertThat(Descriptions.compare(Constrained.class, Unconstrained.class).breaking()).isEmpty();
	}

	@Test
	void serviceWithoutValidatedEnforcesConstraintsToo() {
		assertThat(Descriptions.of(Constrained.class, Object.class).toString()).contains("x-valid");
	}

	@Test
	void newRequiredPropertyWithAnInitialValueBreaksNothing() {
		record Price(int cents) {
		}
		interface Before {

			void set(Price price);

		}
		assertThat(Descriptions.compare(Before.class, WithCurrency.class).breaking())
			.containsExactly("Shop v1: 'Price.country' is new and required, so calls to 'set' without it fail.");
	}

	@Test
	void catalogShowsTheEnforcedConstraints() {
		assertThat(request("place").at("/properties/pieces").toString())
			.isEqualTo("{\"format\":\"int32\",\"type\":\"integer\",\"maximum\":99,\"minimum\":1}");
		assertThat(request("draft").at("/properties/pieces").has("minimum")).isFalse();
		assertThat(request("update").get("required").toString()).isEqualTo("[\"id\"]");
		assertThat(request("update").at("/properties/id/type").asString()).isEqualTo("string");
		assertThat(request("subscribe").get("x-constraints").toString()).isEqualTo("[\"Email\"]");
	}

	@Test
	void catalogShowsTheConstraintsOfNestedContainers() {
		interface Nested {

			void lists(List<List<List<@Min(1) Integer>>> pieces);

			void map(Map<@Email String, List<@Min(2) Integer>> pieces);

			void cascaded(List<List<@Valid Shelf>> shelves);

			record Shelf(List<Map<String, @Min(3) Integer>> pieces) {
			}

		}
		assertThat(request(Nested.class, "lists").at("/items/items/items/minimum").asInt()).isEqualTo(1);
		assertThat(request(Nested.class, "map").at("/additionalProperties/items/minimum").asInt()).isEqualTo(2);
		assertThat(request(Nested.class, "cascaded").findValue("minimum").asInt()).isEqualTo(3);
	}

	private static JsonNode request(String method) {
		return request(Constrained.class, method);
	}

	private static JsonNode request(Class<?> contract, String method) {
		ContractDescription description = new ContractDescription(Descriptions.of(contract));
		return new PayloadSchemas(description, description.method(method)).arguments();
	}

	interface Unconstrained {

		Order draft(Order order);

		void place(Order order);

		void placeAll(Flux<Order> orders);

		void update(Order order);

		void subscribe(String email);

		record Order(@Nullable String id, int pieces) {
		}

	}

	@Validated
	interface Constrained {

		Order draft(Order order);

		void place(@Valid Order order);

		void placeAll(@Valid Flux<Order> orders);

		@Validated(Update.class)
		void update(@Valid Order order);

		void subscribe(@Email String email);

		record Order(@NotNull(groups = Update.class) @Nullable String id, @Range(min = 1, max = 99) int pieces) {
		}

		interface Update {

		}

	}

	@Validated
	interface WithCurrency {

		void set(@Valid Price price);

		class Price {

			public int cents;

			@NotNull
			public String currency = "EUR";

			@NotNull
			public @Nullable String country;

		}

	}

}
