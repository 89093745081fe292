package io.rpcnet.test;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.rpcnet.internal.schema.Keywords;

/**
 * Which numbers, booleans and strings a reader of another type receives unchanged, in
 * both CBOR and JSON.
 */
final class ScalarConversions {

	/**
	 * The bits of an integer that each format can hold. Without a format, it is any
	 * number.
	 */
	private static final Map<String, Integer> BITS = Map.of("int8", 8, "int16", 16, "int32", 32, "int64", 64, "float",
			24, "double", 53);

	private static final List<String> DECIMALS = List.of("float", "double", "decimal", "");

	private static final List<String> PRECISIONS = List.of("seconds", "milliseconds", "");

	/** The formats whose values are also valid in a second one. */
	private static final Map<String, String> WIDER = Map.of("date-time", "date-time-zoned", "zone-offset", "zone-id");

	private ScalarConversions() {
	}

	static boolean isLossless(PayloadType writer, PayloadType reader) {
		if (reader.isEnum()) {
			return writer.isEnum() && writer.type().equals(reader.type());
		}
		if (isPlainString(reader)) {
			return !writer.schema().has("contentEncoding");
		}
		return switch (writer.type() + " as " + reader.type()) {
			case "boolean as boolean" -> true;
			case "integer as integer", "integer as number" ->
				isSameUnit(writer, reader) && bits(writer) <= bits(reader);
			case "number as number" -> isSameUnit(writer, reader)
					&& DECIMALS.indexOf(writer.get("format")) <= DECIMALS.indexOf(reader.get("format"));
			case "string as string" -> isSameString(writer, reader);
			default -> false;
		};
	}

	/**
	 * Do the same for the keys of a map, which are always strings.
	 */
	static boolean isLosslessKey(PayloadType writer, PayloadType reader) {
		boolean integers = writer.schema().has("pattern") && reader.schema().has("pattern");
		return integers ? bits(writer) <= bits(reader) : isLossless(writer, reader);
	}

	static boolean isPlainString(PayloadType type) {
		return type.type().equals("string")
				&& Stream.of("title", "format", "contentEncoding", "enum").noneMatch(type.schema()::has);
	}

	private static int bits(PayloadType type) {
		return BITS.getOrDefault(type.get("format"), Integer.MAX_VALUE);
	}

	// A time that is written as a number has a title but no format, like BigInteger
	private static boolean isSameUnit(PayloadType writer, PayloadType reader) {
		return isSame("title", writer, reader) || Stream.of(writer, reader)
			.allMatch((type) -> type.schema().has("format") || Set.of("", "BigInteger").contains(type.get("title")));
	}

	private static boolean isSameString(PayloadType writer, PayloadType reader) {
		if (reader.schema().has("contentEncoding") || writer.schema().has("contentEncoding")) {
			return isSame("contentEncoding", writer, reader) && isSame("contentMediaType", writer, reader);
		}
		if (!reader.schema().has("format")) {
			return Stream.of("title", Keywords.TIME_PATTERN, Keywords.TIME_ZONE)
				.allMatch((keyword) -> isSame(keyword, writer, reader));
		}
		return (isSame("format", writer, reader) || reader.get("format").equals(WIDER.get(writer.get("format"))))
				&& PRECISIONS.indexOf(writer.get(Keywords.PRECISION)) <= PRECISIONS
					.indexOf(reader.get(Keywords.PRECISION));
	}

	private static boolean isSame(String keyword, PayloadType one, PayloadType other) {
		return one.get(keyword).equals(other.get(keyword));
	}

}
