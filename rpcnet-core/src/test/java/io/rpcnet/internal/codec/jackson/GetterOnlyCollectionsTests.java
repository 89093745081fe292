package io.rpcnet.internal.codec.jackson;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.rpcnet.internal.codec.Format;
import io.rpcnet.internal.codec.ImmutableSamples.Named;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GetterOnlyCollections}.
 */
class GetterOnlyCollectionsTests {

	@ParameterizedTest
	@EnumSource
	void collectionsAndMapsWithoutSettersAreFilled(Format format) {
		Order order = new Order();
		order.getArticles().add("tea");
		order.getPrices().put("tea", List.of(new Price(5)));
		Order received = (Order) format.roundTrip(Order.class, order);
		assertThat(received.getArticles()).containsExactly("tea");
		assertThat(received.getPrices()).isEqualTo(order.getPrices());
	}

	@ParameterizedTest
	@EnumSource
	void constructorWithParametersMakesNoDifference(Format format) {
		Named named = new Named("a");
		named.add("tea");
		Named received = (Named) format.roundTrip(Named.class, named);
		assertThat(received.getName()).isEqualTo("a");
		assertThat(received.getArticles()).containsExactly("tea");
	}

	@ParameterizedTest
	@EnumSource
	void whatTheConstructorAddsIsReplaced(Format format) {
		Roles roles = new Roles();
		roles.getNames().remove("user");
		roles.getNames().add("admin");
		assertThat(((Roles) format.roundTrip(Roles.class, roles)).getNames()).containsExactly("admin");
	}

	@ParameterizedTest
	@EnumSource
	void gettersThatComputeTheirResultDoNoHarm(Format format) {
		Computing computing = new Computing();
		computing.stock.put("tea", 1);
		Computing received = (Computing) format.roundTrip(Computing.class, computing);
		assertThat(received.getStock()).containsExactly(Map.entry("tea", 1));
	}

	public static class Order {

		private final List<String> articles = new ArrayList<>();

		private final Map<String, List<Price>> prices = new HashMap<>();

		public List<String> getArticles() {
			return this.articles;
		}

		public Map<String, List<Price>> getPrices() {
			return this.prices;
		}

	}

	record Price(int cents) {

	}

	public static class Roles {

		private final List<String> all = new ArrayList<>(List.of("user"));

		public List<String> getNames() {
			return this.all;
		}

	}

	public static class Computing {

		private Map<String, Integer> stock = new HashMap<>();

		public Set<String> getArticles() {
			return this.stock.keySet();
		}

		public List<String> getCopy() {
			return new ArrayList<>(this.stock.keySet());
		}

		public List<String> getFixed() {
			return List.of("a");
		}

		public List<String> getNothing() {
			return null;
		}

		public List<Runnable> getActions() {
			return Collections.nCopies(1, null);
		}

		public List<Integer> getSorted() {
			return List.of(this.stock.values().iterator().next());
		}

		public Map<String, Integer> getStock() {
			return this.stock;
		}

		public void setStock(Map<String, Integer> stock) {
			this.stock = stock;
		}

	}

}
