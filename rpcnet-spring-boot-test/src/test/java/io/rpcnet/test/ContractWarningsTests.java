package io.rpcnet.test;

import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcError;
import io.rpcnet.RpcStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the changes that {@link ContractComparison} tolerates, with or without a
 * warning, and for business errors.
 */
class ContractWarningsTests {

	@Test
	void renamedParameterIsAWarning() {
		interface Before {

			int count(String item);

		}
		interface Now {

			Mono<Integer> count(String article);

		}
		assertThat(Descriptions.compare(Before.class, Now.class)).isEqualTo(warnings(
				"Shop v1: the argument 'item' of 'count' was renamed to 'article', so callers of 'count' that pass arguments by name, over HTTP or with 'rpcnet call', fail."));
	}

	@Test
	void resultsThatOnlySomeCallersMisreadAreWarnings() {
		record Order(String id) {

			@JsonProperty
			boolean isValid() {
				return true;
			}

		}
		interface Before {

			Order find();

		}
		assertThat(Descriptions.compare(Before.class, Grown.class)).isEqualTo(warnings(
				"Shop v1: 'Order.id' changed from string to long, so callers of 'find' that do not use Jackson may fail to read it.",
				"Shop v1: 'Order.valid' was removed, so callers of 'find' that do not compute it themselves get null or zero for it."));
	}

	@Test
	void subtypesMayBeRenamedOrIntroducedIfTheOldFormIsAccepted() {
		assertThat(Descriptions.compare(OneCard.class, Payments.class)).isEqualTo(warnings());
	}

	@Test
	void newCustomDeserializerIsTrusted() {
		record Order(int id) {
		}
		interface Before {

			void place(Order order);

		}
		assertThat(Descriptions.compare(Before.class, Delegating.class)).isEqualTo(warnings());
	}

	@Test
	void businessErrorsAreCompared() {
		ContractComparison.Result result = Descriptions.compare(Errors.class, OtherErrors.class);
		assertThat(result.breaking()).containsExactly(
				"Shop v1: the error 'Closed' was replaced by 'Locked', so callers of 'open' get an RpcException instead of the exception that they catch.",
				"Shop v1: 'SoldOut.left' changed from int to long, so callers of 'sell' may fail to read it.");
		assertThat(result.warnings()).singleElement().asString().contains("now has the status NOT_FOUND");
	}

	private static ContractComparison.Result warnings(String... sentences) {
		return new ContractComparison.Result(List.of(), List.of(sentences));
	}

	interface Grown {

		Order find();

		record Order(long id) {
		}

	}

	interface OneCard {

		void pay(Card card);

		void refund(Payment card);

		record Card(String number) {
		}

		sealed interface Payment {

			record Card(String number) implements Payment {
			}

		}

	}

	interface Payments {

		void pay(Payment card);

		void refund(Payment card);

		@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, defaultImpl = CreditCard.class)
		@JsonSubTypes({ @JsonSubTypes.Type(value = CreditCard.class, names = { "CreditCard", "Card" }),
				@JsonSubTypes.Type(value = Cash.class, name = "Cash") })
		interface Payment {

		}

		record CreditCard(String number) implements Payment {
		}

		record Cash(int cents) implements Payment {
		}

	}

	interface Delegating {

		void place(Order order);

		record Order(String number) {

			@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
			static Order of(Map<String, String> fields) {
				return new Order(fields.getOrDefault("number", fields.get("id")));
			}

		}

	}

	interface Errors {

		void open() throws Closed;

		void sell() throws SoldOut;

		@RpcError(type = "Closed")
		class Closed extends Exception {

		}

		@RpcError(type = "SoldOut")
		class SoldOut extends Exception {

			public int left;

		}

	}

	interface OtherErrors {

		void open() throws Locked;

		void sell() throws SoldOut;

		@RpcError(type = "Locked")
		class Locked extends Exception {

		}

		@RpcError(type = "SoldOut", status = RpcStatus.NOT_FOUND)
		class SoldOut extends Exception {

			public long left;

		}

	}

}
