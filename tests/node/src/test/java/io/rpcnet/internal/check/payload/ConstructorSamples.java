package io.rpcnet.internal.check.payload;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonCreator;

/**
 * Classes with a no-argument constructor and another one.
 */
public final class ConstructorSamples {

	private ConstructorSamples() {
	}

	public sealed interface Order {

		record Transfer(Money money, Blocklist[] blocked, Draft draft) implements Order {
		}

	}

	public static class Money {

		public int cents;

		public String currency;

		protected Money() {
		}

		public Money(int cents, String currency) {
			if (cents <= 0) {
				throw new IllegalArgumentException();
			}
			this.cents = cents;
			this.currency = currency;
		}

	}

	public static class Blocklist {

		public String name;

		public List<String> users;

		private final transient Set<String> index = new HashSet<>();

		protected Blocklist() {
		}

		public Blocklist(String name, List<String> users) {
			this.name = name;
			this.users = users;
			this.index.addAll(users);
		}

	}

	public static class Draft {

		public String text;

		public String original;

		protected Draft() {
		}

		public Draft(String text) {
			this.text = text;
			this.original = text;
		}

	}

	/** Has the constructors that Lombok generates. */
	public static class Plain {

		public int count;

		public List<String> tags = new ArrayList<>();

		public Instant created = Instant.now();

		public Plain() {
		}

		public Plain(int count, List<String> tags, Instant created) {
			this.count = count;
			this.tags = tags;
			this.created = created;
		}

	}

	public static class Chosen {

		public int cents;

		protected Chosen() {
		}

		@JsonCreator
		public Chosen(int cents) {
			this.cents = Math.abs(cents);
		}

	}

	public static class Declined {

		public int cents;

		@JsonCreator
		protected Declined() {
		}

		public Declined(int cents) {
			this.cents = 100 * cents;
		}

	}

	public static class Result {

		public int cents;

		protected Result() {
		}

		public Result(int cents) {
			this.cents = Math.abs(cents);
		}

	}

}
