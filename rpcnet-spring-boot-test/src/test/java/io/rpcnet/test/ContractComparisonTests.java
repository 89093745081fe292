package io.rpcnet.test;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.RpcMethod;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ContractComparison}. In each test, callers know the contract
 * {@code Before}, and the application exports {@code Now}.
 */
class ContractComparisonTests {

	private List<String> changes(Class<?> before, Class<?> now) {
		return Descriptions.compare(before, now).breaking();
	}

	@Test
	void fieldIsRemoved() {
		record Order(String id, String customer) {
		}
		record Page(List<Order> orders) {
		}
		interface Before {

			Order find(String id);

			Page latest();

			void place(Order order);

		}
		assertThat(changes(Before.class, FieldIsRemoved.class)).containsExactly(
				"Shop v1: 'Order.customer' was removed, so callers of 'find' and 'latest' get null or zero for it, and any value that callers of 'place' send for it is ignored.");
	}

	@Test
	void typeOfFieldIsChanged() {
		record Order(int number, LocalDate day, int count, double price) {
		}
		interface Before {

			Order find(String id);

		}
		assertThat(changes(Before.class, TypeOfFieldIsChanged.class)).containsExactlyInAnyOrder(
				"Shop v1: 'Order.number' changed from int to string, so callers of 'find' may fail to read it.",
				"Shop v1: 'Order.day' changed from LocalDate to Instant, so callers of 'find' may fail to read it.",
				"Shop v1: 'Order.count' changed from int to double, so callers of 'find' may fail to read it.");
	}

	@Test
	void methodOrContractIsRemoved() {
		interface Before {

			int count(String item);

			int stock(String item);

		}
		interface Now {

			int count(String item);

			int stocked(String item);

		}
		assertThat(changes(Before.class, Now.class))
			.containsExactly("Shop v1: the method 'stock' was removed, so its callers fail.");
		assertThat(ContractComparison
			.compare(Map.of("Shop v1", Descriptions.of(Before.class)), Map.of("Shop v2", Descriptions.of(Before.class)))
			.breaking()).containsExactly("Shop v1: no service exports this contract anymore, so all calls fail.");
	}

	@Test
	void additionsBreakNobody() {
		record Order(int id) {
		}
		interface Before {

			Order change(String id, Order order);

		}
		assertThat(changes(Before.class, AdditionsBreakNobody.class)).isEmpty();
	}

	@Test
	void requestNeedsMore() {
		record Order(int id) {
		}
		interface Before {

			void change(@Nullable String id, Order order);

			void cancel();

			void print(String id);

		}
		assertThat(changes(Before.class, RequestNeedsMore.class)).containsExactlyInAnyOrder(
				"Shop v1: 'Order.day' is new and required, so calls to 'change' without it fail.",
				"Shop v1: the argument 'id' of 'change' may no longer be null, so calls to 'change' with null fail.",
				"Shop v1: the argument 'note' of 'change' is new and required, so calls to 'change' without it fail.",
				"Shop v1: the argument 'id' of 'cancel' is new and required, so calls to 'cancel' without it fail.");
	}

	@Test
	void secondParameterIsOnlyAWarningAboutOtherClients() {
		interface Before {

			void print(byte[] data);

		}
		interface After {

			void print(byte[] data, int copies);

		}
		ContractComparison.Result result = Descriptions.compare(Before.class, After.class);
		assertThat(result.breaking()).isEmpty();
		assertThat(result.warnings()).singleElement()
			.asString()
			.contains("misread")
			.endsWith("if they come from another RSocket client.");
	}

	@Test
	void newArgumentWithADefaultValueInKotlinBreaksNothing() {
		ObjectNode now = Descriptions.of(RequestNeedsMore.class);
		ObjectNode before = now.deepCopy();
		ArrayNode arguments = before.withArray("/methods/change/arguments");
		arguments.remove(arguments.size() - 1);
		((ObjectNode) now.at("/methods/change/arguments/" + arguments.size())).put("hasDefault", true);
		assertThat(Descriptions.compare(before, now).breaking()).isEmpty();
	}

	@Test
	void argumentsAreMovedOrRemoved() {
		interface Before {

			void move(String from, String to);

			void print(String id, String printer, int copies);

		}
		interface Now {

			void move(String to, String from);

			void print(String id, String device);

		}
		assertThat(changes(Before.class, Now.class)).containsExactly(
				"Shop v1: the arguments of 'move' are now [to, from] instead of [from, to], so callers of 'move' send values in the wrong order.",
				"Shop v1: the argument 'copies' of 'print' was removed, so any value that callers of 'print' send for it is ignored.");
	}

	@Test
	void constantIsRenamed() {
		enum Color {

			RED, BLUE

		}
		interface Before {

			Color mix(List<Color> colors);

		}
		assertThat(changes(Before.class, ConstantIsRenamed.class)).containsExactly(
				"Shop v1: each item of the argument 'colors' of 'mix' can no longer be 'RED', so calls to 'mix' that send it fail, or get the default constant.",
				"Shop v1: the result of 'mix' can now be 'GREEN' instead of 'RED', so callers of 'mix' fail, or read their default constant.");
	}

	@Test
	void sealedTypesMayGrowInRequests() {
		assertThat(changes(Payments.class, MorePayments.class)).containsExactly(
				"Shop v1: the result of 'last' can now be a 'Voucher', so callers of 'last' cannot read it.");
		assertThat(changes(MorePayments.class, Payments.class)).containsExactly(
				"Shop v1: the argument 'payment' of 'pay' can no longer be a 'Voucher', so calls to 'pay' that send one fail.");
	}

	@Test
	void typesMayContainThemselves() {
		record Part(String name, List<Part> parts, Map<String, Part> spares) {
		}
		interface Before {

			Part find(String id);

		}
		assertThat(changes(Before.class, Before.class)).isEmpty();
		assertThat(changes(Before.class, TypesMayContainThemselves.class)).containsExactlyInAnyOrder(
				"Shop v1: 'Part.name' was removed, so callers of 'find' get null or zero for it.",
				"Shop v1: each value of 'Part.spares' changed from Part to string, so callers of 'find' may fail to read it.");
	}

	@Test
	void nullIsNewToCallers() {
		record Order(int id, String day, @Nullable String note) {
		}
		interface Before {

			Order change(Order order);

		}
		assertThat(changes(Before.class, NullIsNewToCallers.class))
			.containsExactly("Shop v1: 'Order.day' may now be null, so callers of 'change' may fail to read it.");
	}

	@Test
	void waysToCallAreChanged() {
		interface Before {

			List<String> names();

			@RpcMethod(idempotent = true)
			int count(String item);

			int sum(Flux<Integer> numbers);

			byte[] label(byte[] image);

		}
		interface Now {

			Flux<String> names();

			void count(String item);

			int sum(Flux<Short> numbers);

			byte[] label(String image);

		}
		assertThat(changes(Before.class, Now.class)).containsExactly(
				"Shop v1: 'count' is no longer idempotent, so callers of 'count' may still retry a call after a failure.",
				"Shop v1: 'count' no longer returns a value, so callers of 'count' get null or zero.",
				"Shop v1: the argument 'image' of 'label' changed from bytes to string, so calls to 'label' that send it may fail.",
				"Shop v1: 'names' changed from request-response to request-stream, so calls to 'names' fail.",
				"Shop v1: each item that 'sum' takes changed from Integer to Short, so calls to 'sum' that send it may fail.");
	}

	@Test
	void rawBytesOnOneSideOfAResultAreReported() {
		interface Before {

			byte[] label();

			String name();

			Object note();

		}
		interface Now {

			String label();

			byte[] name();

			byte[] note();

		}
		assertThat(changes(Before.class, Now.class)).hasSize(3)
			.allSatisfy((change) -> assertThat(change).contains("the result of", "bytes", "may fail to read it"));
	}

	interface FieldIsRemoved {

		Order find(String id);

		Page latest();

		void place(Order order);

		record Order(String id) {
		}

		record Page(List<Order> orders) {
		}

	}

	interface TypeOfFieldIsChanged {

		Order find(String id);

		record Order(String number, Instant day, double count, int price) {
		}

	}

	interface AdditionsBreakNobody {

		Order change(String id, Order order, int priority, @Nullable String note);

		Order find(String id);

		record Order(int id, @Nullable String note, List<Order> parts) {
		}

	}

	interface RequestNeedsMore {

		void change(String id, Order order, String note);

		void cancel(String id);

		void print(String id, int copies);

		record Order(int id, @JsonProperty(required = true) String day) {
		}

	}

	interface ConstantIsRenamed {

		Color mix(List<Color> colors);

		enum Color {

			BLUE, GREEN

		}

	}

	interface Payments {

		Payment last();

		void pay(Payment payment);

		sealed interface Payment {

			record Card(String number) implements Payment {
			}

			record Cash(int cents) implements Payment {
			}

		}

	}

	interface MorePayments {

		Payment last();

		void pay(Payment payment);

		sealed interface Payment {

			record Card(String number) implements Payment {
			}

			record Cash(int cents) implements Payment {
			}

			record Voucher(String code) implements Payment {
			}

		}

	}

	interface TypesMayContainThemselves {

		Part find(String id);

		record Part(List<Part> parts, Map<String, String> spares) {
		}

	}

	interface NullIsNewToCallers {

		Order change(Order order);

		record Order(int id, @Nullable String day, String note) {
		}

	}

}
