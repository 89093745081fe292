package io.rpcnet.internal.codec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonCreator;

/**
 * Classes with public constructors, as applications write them.
 */
public final class ImmutableSamples {

	private ImmutableSamples() {
	}

	public static class Price {

		private final String currency;

		private final int cents;

		public Price(String currency) {
			this(currency, 0);
		}

		public Price(Price other) {
			this(other.currency, other.cents);
		}

		public Price(String currency, int cents) {
			this.currency = currency;
			this.cents = cents;
		}

		public String getCurrency() {
			return this.currency;
		}

		public int getCents() {
			return this.cents;
		}

	}

	public static class Point {

		private final int x;

		private final int y;

		public Point() {
			this(0, 0);
		}

		public Point(int x, int y) {
			this.x = x;
			this.y = y;
		}

		public int getX() {
			return this.x;
		}

		public int getY() {
			return this.y;
		}

	}

	public static class Annotated {

		private final String name;

		private final int size;

		@JsonCreator
		public Annotated(String name) {
			this(name + "!", 1);
		}

		public Annotated(String name, int size) {
			this.name = name;
			this.size = size;
		}

		public String getName() {
			return this.name;
		}

		public int getSize() {
			return this.size;
		}

	}

	public static class Named {

		private final String name;

		private final List<String> articles = new ArrayList<>();

		public Named(String name) {
			this.name = name;
		}

		public String getName() {
			return this.name;
		}

		public List<String> getArticles() {
			return Collections.unmodifiableList(this.articles);
		}

		public void add(String article) {
			this.articles.add(article);
		}

	}

	public static class Sum {

		private final int one;

		private final int other;

		private final String total;

		public Sum(int one, int other) {
			this.one = one;
			this.other = other;
			this.total = one + other + "";
		}

		public int getOne() {
			return this.one;
		}

		public int getOther() {
			return this.other;
		}

		public String getTotal() {
			return this.total;
		}

		public int getDoubled() {
			return this.one * 2;
		}

	}

}
