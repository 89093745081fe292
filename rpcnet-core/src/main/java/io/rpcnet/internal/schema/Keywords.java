package io.rpcnet.internal.schema;

/**
 * The keywords that descriptions add to JSON Schema. Contract files store them, so their
 * names and meanings must not change.
 */
public final class Keywords {

	/** The value is declared as optional, or a result may be empty. */
	public static final String OPTIONAL = "x-optional";

	/** The service rejects null. */
	public static final String NON_NULL = "nonNull";

	/** A missing value gets a default value instead of null or zero. */
	public static final String HAS_DEFAULT = "hasDefault";

	/** The serializer leaves out the property if it is {@code null}, or {@code empty}. */
	public static final String OMITTED = "x-omitted";

	/** Other names under which the deserializer accepts the property. */
	public static final String ALIASES = "x-aliases";

	/** Maps other names that the deserializer accepts to the constants of an enum. */
	public static final String ENUM_ALIASES = "x-enum-aliases";

	/** The constant that the deserializer uses for unknown ones. */
	public static final String ENUM_DEFAULT = "x-enum-default";

	/**
	 * The schema that the deserializer accepts, if the serializer writes another. It is
	 * empty for a custom deserializer.
	 */
	public static final String ACCEPTS = "x-accepts";

	/** A number is written as a string, and is also accepted as one. Not stored. */
	public static final String QUOTED = "x-quoted";

	/** Tells classes of one contract apart that have the same title. Not stored. */
	public static final String TYPE_ID = "x-type-id";

	/** Identifies the view or the omitted properties of a class. Not stored. */
	public static final String VARIANT = "x-variant";

	/** The {@code @JsonValue} of the class may be null. Not stored. */
	public static final String WRAPS_NULL = "x-wraps-null";

	/** The smallest unit of a time, if it is larger than a nanosecond. */
	public static final String PRECISION = "x-precision";

	/** The {@code @JsonFormat} pattern of a time. */
	public static final String TIME_PATTERN = "x-time-pattern";

	/** The {@code @JsonFormat} time zone of a time. */
	public static final String TIME_ZONE = "x-time-zone";

	/** The Java names of the constants of an enum, if they differ from the values. */
	public static final String ENUM_NAMES = "x-enum-varnames";

	/** A custom serializer writes the value, and does not report how. */
	public static final String CUSTOM = "x-custom";

	/**
	 * How a class is written if that is not as a plain object. The last part may grow
	 * without breaking readers.
	 */
	public static final String LAYOUT = "x-layout";

	/** The type of a protobuf message or field, as a {@code .proto} file declares it. */
	public static final String PROTOBUF_TYPE = "x-protobuf-type";

	/** The number of a protobuf field. */
	public static final String PROTOBUF_NUMBER = "x-protobuf-number";

	/** The name of the {@code oneof} that has a protobuf field. */
	public static final String PROTOBUF_ONEOF = "x-protobuf-oneof";

	/** Whether a reader can tell an absent scalar protobuf field from its default. */
	public static final String PROTOBUF_PRESENCE = "x-protobuf-presence";

	/** The default of a scalar protobuf field as text, unless it is zero or empty. */
	public static final String PROTOBUF_DEFAULT = "x-protobuf-default";

	/** A protobuf field cannot hold the constants that its enum lacks. */
	public static final String PROTOBUF_CLOSED = "x-protobuf-closed";

	/** Maps the constants of a protobuf enum to their numbers. */
	public static final String PROTOBUF_CONSTANTS = "x-protobuf-constants";

	/** The first and the last number of each range that a protobuf type reserves. */
	public static final String PROTOBUF_RESERVED = "x-protobuf-reserved";

	/** The deserializer accepts one item in place of the list. */
	static final String SINGLE_VALUE = "x-single-value";

	/** The deserializer ignores the case of property names or constants. */
	static final String CASE_INSENSITIVE = "x-case-insensitive";

	/** The enforced validation constraints that JSON Schema has no keyword for. */
	public static final String CONSTRAINTS = "x-constraints";

	/** All declared validation constraints, each with its keywords and groups. */
	static final String VALIDATION = "x-validation";

	/** Validation cascades to the properties of the value. An object converts groups. */
	static final String VALID = "x-valid";

	/**
	 * The validation groups of a method or a constraint, unless it is only the default.
	 */
	static final String GROUPS = "groups";

	/** The beginning of each reference to a definition. */
	public static final String DEFINITIONS = "#/$defs/";

	private Keywords() {
	}

}
