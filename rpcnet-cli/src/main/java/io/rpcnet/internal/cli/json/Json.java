package io.rpcnet.internal.cli.json;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * A JSON value. A missing field reads as null, so that responses of other versions need
 * no checks. {@code toString()} returns the value as JSON on one line.
 */
public sealed interface Json {

	/** The value null. */
	Json NULL = new Literal("null");

	/** An object without fields. */
	Json EMPTY = new Fields(Map.of());

	static Json of(String text) {
		return new Text(text);
	}

	static Json of(long number) {
		return new Literal(Long.toString(number));
	}

	static Json of(boolean value) {
		return new Literal(Boolean.toString(value));
	}

	/** Return a number or a boolean that is written exactly as given. */
	static Json literal(String text) {
		return new Literal(text);
	}

	/** Return an object with these fields. */
	static Json object(Map<String, Json> fields) {
		return new Fields(fields);
	}

	static Json ofStrings(Collection<String> values) {
		return of(values.stream().map(Json::of).toList());
	}

	static Json of(List<Json> items) {
		return new Items(items);
	}

	/**
	 * Return a copy of this object with one more field.
	 */
	default Json with(String name, Json value) {
		Map<String, Json> fields = new LinkedHashMap<>(fields());
		fields.put(name, value);
		return new Fields(fields);
	}

	default Json with(String name, String value) {
		return with(name, of(value));
	}

	default Json with(String name, long value) {
		return with(name, of(value));
	}

	/**
	 * Return the value of a field, or {@link #NULL}.
	 */
	default Json at(String name) {
		return fields().getOrDefault(name, NULL);
	}

	/**
	 * Return whether a field is present and not null.
	 */
	default boolean has(String name) {
		return !at(name).isNull();
	}

	/**
	 * Return the fields of an object. Other values have none.
	 */
	default Map<String, Json> fields() {
		return (this instanceof Fields object) ? object.values() : Map.of();
	}

	/**
	 * Return the items of an array. Other values have none.
	 */
	default List<Json> items() {
		return (this instanceof Items array) ? array.values() : List.of();
	}

	default List<Json> items(String name) {
		return at(name).items();
	}

	/**
	 * Return the items of a field as a stream.
	 */
	default Stream<Json> stream(String name) {
		return items(name).stream();
	}

	/**
	 * Return the text of a string, or a number or boolean as it is written. Other values
	 * have an empty string.
	 */
	default String text() {
		return (this instanceof Text string) ? string.value()
				: (this instanceof Literal literal && !isNull()) ? literal.value() : "";
	}

	default String text(String name) {
		return at(name).text();
	}

	/**
	 * Return a whole number, or 0 if this is none.
	 */
	default long number() {
		try {
			return Long.parseLong(text());
		}
		catch (NumberFormatException ex) {
			return 0;
		}
	}

	default long number(String name) {
		return at(name).number();
	}

	default boolean isTrue() {
		return text().equals("true");
	}

	default boolean isNull() {
		return this instanceof Literal literal && literal.value().equals("null");
	}

	/**
	 * A string.
	 *
	 * @param value the text, unescaped
	 */
	record Text(String value) implements Json {

		/** Also escapes what a terminal could interpret as a command. */
		@Override
		public String toString() {
			return '"' + Printable.text(this.value.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
		}

	}

	/**
	 * A number, {@code true}, {@code false} or {@code null}. Numbers stay as they are
	 * written, because no type of Java holds all of them.
	 *
	 * @param value the text in JSON
	 */
	record Literal(String value) implements Json {

		@Override
		public String toString() {
			return this.value;
		}

	}

	/**
	 * An array.
	 *
	 * @param values the items
	 */
	record Items(List<Json> values) implements Json {

		public Items {
			values = List.copyOf(values);
		}

		@Override
		public String toString() {
			StringJoiner text = new StringJoiner(",", "[", "]");
			this.values.forEach((item) -> text.add(item.toString()));
			return text.toString();
		}

	}

	/**
	 * An object.
	 *
	 * @param values the fields in their order
	 */
	record Fields(Map<String, Json> values) implements Json {

		public Fields {
			values = Collections.unmodifiableMap(values);
		}

		@Override
		public String toString() {
			StringJoiner text = new StringJoiner(",", "{", "}");
			this.values.forEach((name, value) -> text.add(Json.of(name) + ":" + value));
			return text.toString();
		}

	}

}
