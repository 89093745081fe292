package io.rpcnet.internal.check.payload;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ExposedFields}.
 */
class ExposedFieldsTests {

	@ParameterizedTest
	@ValueSource(classes = { Cart.class, InheritingCart.class, ConstructedCart.class, Fluent.class, Counter.class,
			Secret.class })
	void exposedFieldIsAnError(Class<?> type) {
		assertThat(CheckedFormats.text(CheckedFormats.findings(type)))
			.matches("ERROR .* arrive without '\\w+', because there is neither .*");
	}

	@ParameterizedTest
	@ValueSource(classes = { Entity.class, Versioned.class, Hashed.class, Indexed.class })
	void otherFieldIsAWarning(Class<?> type) {
		assertThat(CheckedFormats.text(CheckedFormats.findings(type))).startsWith("WARNING").doesNotContain("ERROR");
	}

	@ParameterizedTest
	@ValueSource(classes = { Decided.class, IgnoringCart.class, Price.class, Guarded.class, Circle.class, Basket.class,
			Untouchable.class })
	void fieldThatIsSentExcludedOrComputedIsNoFinding(Class<?> type) {
		assertThat(CheckedFormats.findings(type)).isEmpty();
	}

	@Test
	void shadowedPublicFieldIsAnError() {
		assertThat(CheckedFormats.text(CheckedFormats.findings(Shadowing.class))).startsWith("ERROR")
			.contains("'sent', because a subclass shadows the public field of Shadowed");
	}

	@ParameterizedTest
	@ValueSource(classes = { OwnGetter.class, OwnPublicField.class })
	void fieldThatTheInheritedAccessorsMissIsAnError(Class<?> type) {
		assertThat(CheckedFormats.text(CheckedFormats.findings(type))).startsWith("ERROR")
			.contains("shadows a field that the getter or setter uses");
	}

	@Test
	void shadowingFieldWithItsOwnGetterAndSetterIsNoError() {
		assertThat(CheckedFormats.text(CheckedFormats.findings(OwnAccessors.class))).doesNotContain("ERROR");
	}

	public static class Labelled {

		private String label;

		public String getLabel() {
			return this.label;
		}

		public void setLabel(String label) {
			this.label = label;
		}

	}

	public static class OwnGetter extends Labelled {

		String label;

		@Override
		public String getLabel() {
			return this.label;
		}

	}

	public static class OwnAccessors extends OwnGetter {

		@Override
		public void setLabel(String label) {
			this.label = label;
		}

	}

	public static class OwnPublicField extends Labelled {

		public String label;

	}

	public static class Shadowed {

		public String sent;

	}

	public static class Shadowing extends Shadowed {

		public String sent;

	}

	public static class Fluent {

		private int cents;

		public Fluent cents(int cents) {
			this.cents = cents;
			return this;
		}

	}

	public static class Counter {

		private int count = 1;

		public void increment() {
			this.count++;
		}

		public int count() {
			return this.count;
		}

	}

	public static class Secret {

		private String code;

		Secret() {
		}

		Secret(String code) {
			this.code = code;
		}

	}

	public static class Entity {

		public String name;

		private long version;

	}

	public static class Versioned {

		public String name;

		@Version
		private long version;

		Versioned() {
		}

		Versioned(long version) {
			this.version = version;
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@interface Version {

	}

	public static class Hashed {

		public String name;

		private int hash;

		public int hash() {
			if (this.hash == 0) {
				this.hash = this.name.hashCode();
			}
			return this.hash;
		}

	}

	public static class Indexed {

		private String name;

		private String key;

		public String getName() {
			return this.name;
		}

		public void setName(String name) {
			this.name = name;
			this.key = name.strip();
		}

		public String getSortKey() {
			return this.key;
		}

	}

	public static class Guarded {

		public String name;

		private final Object monitor = new Object();

		private final AtomicReference<Object> lazy = new AtomicReference<>();

		private final ReentrantLock lock = new ReentrantLock();

		private final Logger logger = LoggerFactory.getLogger(getClass());

		public ReentrantLock getLock() {
			return this.lock;
		}

		public Logger logger() {
			return this.logger;
		}

	}

	public abstract static class Shape {

		private final String kind;

		Shape(String kind) {
			this.kind = kind;
		}

		public String getKind() {
			return this.kind;
		}

	}

	public static class Circle extends Shape {

		public int radius;

		Circle() {
			super("circle");
		}

		Circle(int radius) {
			this();
			this.radius = radius;
		}

	}

	public static class Basket {

		private final List<String> content = new ArrayList<>();

		public List<String> getLines() {
			return this.content;
		}

	}

	public static class Untouchable {

		private final String kind = "a";

		Untouchable() {
			throw new AssertionError("A check has created an object");
		}

		public String getKind() {
			return this.kind;
		}

	}

	public static class Cart {

		public String id;

		private final List<String> lines = new ArrayList<>();

		public List<String> lines() {
			return this.lines;
		}

	}

	public static class InheritingCart extends Cart {

	}

	public static class ConstructedCart extends Cart {

		ConstructedCart(@JsonProperty("id") String id) {
			this.id = id;
		}

	}

	@JsonIgnoreProperties("lines")
	public static class IgnoringCart extends Cart {

	}

	public static class Decided {

		@JsonProperty
		private String sent;

		@JsonIgnore
		private String ignored;

		private transient String cached;

	}

	public static class Price {

		public final int euros;

		private final int cents;

		Price(@JsonProperty("euros") int euros) {
			this.euros = euros;
			this.cents = 100 * euros;
		}

		public int getCents() {
			return this.cents;
		}

	}

}
