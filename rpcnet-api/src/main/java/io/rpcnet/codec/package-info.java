/**
 * Encodes values as payloads and decodes them. Start with
 * {@link io.rpcnet.codec.PayloadCodec}.
 * <h2>MIME types</h2>
 * <p>
 * MIME types are case-insensitive and may have parameters, as in
 * {@code application/json;charset=UTF-8}. Charsets other than UTF-8 are rejected.
 * {@code application/x-protobuf}, {@code application/vnd.google.protobuf} and any type
 * that ends with {@code +x-protobuf} also select protobuf, unless a format with that name
 * is registered. A method whose values are all raw bytes accepts any MIME type. A call in
 * a format that its method does not support fails with INVALID_ARGUMENT.
 * <h2>Empty payloads</h2>
 * <p>
 * In CBOR and JSON, a request without data fails with INVALID_ARGUMENT if the method has
 * parameters. A typed client reads a response without data as null, and skips a stream
 * item without data. In protobuf, an empty payload is the default instance.
 * <h2>Protobuf messages in JSON</h2>
 * <p>
 * With {@code protobuf-java-util}, a server also accepts a method's messages in their
 * JSON form (ProtoJSON), and errors carry messages in that form. Typed clients always
 * send arguments in the binary format. Messages of the lite runtime have no JSON form.
 * <ul>
 * <li>Fields have their JSON names, and are also accepted under their declared names.
 * Default values and extensions are not written.</li>
 * <li>A 64-bit integer is written as a string. Well-known types have special forms: a
 * {@code Timestamp} is a string, and a {@code StringValue} is only its value.</li>
 * <li>Unknown fields are ignored. The name of an unknown enum constant fails a request,
 * and is ignored in the details of an error. A constant that the sender does not know is
 * written as its number.</li>
 * <li>The field masks of a message have at most 10,000 paths together.</li>
 * <li>An argument that is null or missing becomes the default instance, and a negative
 * zero is read as zero.</li>
 * <li>An {@code Any} may contain the messages of the contract, the other types in their
 * files and in the files that those import, the well-known types, the standard details of
 * {@code google.rpc.Status}, and the types of the service's {@code TypeRegistry} or
 * {@code JsonFormat.TypeRegistry} beans. Another type fails the call.</li>
 * <li>In an error, a message is sent in its binary form, as a string in Base64, if it has
 * an {@code Any} whose type is not standard, and neither in the message's file nor in an
 * imported one.</li>
 * </ul>
 * <h2>Values in CBOR and JSON</h2>
 * <ul>
 * <li>A {@code java.time} value is an ISO 8601 string, such as
 * {@code 2026-07-02T03:04:05+02:00[Europe/Berlin]}, but a {@code Month} is a number from
 * 1 to 12.</li>
 * <li>An enum constant that the receiver lacks fails the call, unless its enum has a
 * {@code @JsonEnumDefaultValue}. In a business error, the caller then gets the
 * {@code RpcException} instead of the declared exception.</li>
 * <li>The primitive variants of {@code Optional} are supported. A null {@code Optional}
 * arrives empty.</li>
 * <li>{@code @JsonInclude} omits no empty or default value, and omits null only if a new
 * object has null there. Its {@code CUSTOM} and {@code content} rules and the
 * {@code isEmpty} method of your own serializer still omit values. Responses over HTTP
 * follow all rules.</li>
 * <li>A number may be sent as a string, such as {@code "3"}.</li>
 * <li>An empty string for a number or {@code boolean}, or a date with a time for a
 * {@code LocalDate} or {@code LocalTime}, fails with INVALID_ARGUMENT.</li>
 * <li>An unpaired surrogate, such as half of an emoji, is replaced with U+FFFD.</li>
 * </ul>
 * <p>
 * The serializers and deserializers of Jackson modules take precedence over RpcNet's.
 * <h2>JDBC types and Calendar</h2>
 * <ul>
 * <li>{@code java.sql.Date} is sent as {@code 2026-12-24T00:00:00.000+01:00}, and arrives
 * as the same day in the receiver's time zone. A number, or a string that ends with
 * {@code Z}, is read as an instant.</li>
 * <li>{@code java.sql.Time} is sent as {@code 10:30:00}, without milliseconds.</li>
 * <li>{@code java.sql.Timestamp} is sent as {@code 2026-12-24T10:00:00.123456Z}, and
 * keeps its nanoseconds, unless it is declared as a {@code Date}.</li>
 * <li>{@code Calendar} and {@code XMLGregorianCalendar} are sent as
 * {@code 2026-12-24T10:00:00.000+01:00}, without the zone name.</li>
 * <li>{@code java.util.Date} is sent as {@code 2026-12-24T10:00:00.000Z}.</li>
 * </ul>
 * <p>
 * The JDBC types can also be map keys. A {@code @JsonFormat} pattern or time zone takes
 * precedence.
 * <h2>Order of collections</h2>
 * <p>
 * Collections and maps keep their order, even if declared as {@code Set} or
 * {@code HashMap}. The exceptions are declared types that define their own order or have
 * none, such as {@code EnumSet}, {@code PriorityQueue} and {@code ConcurrentMap}. Sorted
 * types such as {@code TreeMap} use the natural order, or the arrival order if the
 * elements are not {@code Comparable}.
 * <p>
 * A comparator is never sent, but with CBOR a sorted set or map keeps its comparator's
 * order if both sides declare a sorted type. If the elements arrive in natural or reverse
 * natural order, the receiver continues to sort that way. Otherwise, elements that are
 * added later go to the end, and {@code floorKey} and {@code headSet} work only for the
 * keys that were received. To get the natural order from every caller, annotate the
 * property with {@code @JsonDeserialize(as = TreeMap.class)} or
 * {@code @JsonDeserialize(as = TreeSet.class)}.
 * <p>
 * The comparator's order is lost with JSON, and if Jackson has to buffer CBOR, for
 * example for {@code @JsonUnwrapped} or for the elements of a collection without a
 * setter. In both cases, declare a {@code Set}, {@code Map} or {@code List} to keep the
 * order.
 * <h2>Classes</h2>
 * <p>
 * Jackson creates an object in one of these ways:
 * <ul>
 * <li>With the no-argument constructor, and then through setters or directly in fields
 * that have a getter.</li>
 * <li>With the public constructor that takes all fields, if the fields are final, or if
 * the class has no constructor without parameters.</li>
 * <li>With the constructor, factory method or builder that Jackson annotations
 * select.</li>
 * </ul>
 * <p>
 * A collection or map that has only a getter is populated, even if the getter returns an
 * unmodifiable view. The value of a computed getter is sent, but the receiver ignores it.
 * An interface whose abstract methods are all getters arrives as a proxy. Setters run
 * again for the receiver, and a {@code transient} field with a getter is sent.
 * <p>
 * The application fails to start if a field would not arrive, although a constructor
 * parameter, a setter or an accessor exposes it. That applies to the sender if the field
 * has no getter, and to the receiver if it cannot set the field. It also applies to a
 * public field that a subclass shadows. A {@code @Version} field and other fields that
 * would not arrive cause a warning, except for locks, loggers and constants. So do types
 * that Jackson cannot read or write. Reading such a value fails the call with INTERNAL.
 * <p>
 * If a sealed type has its own {@code @JsonTypeInfo} or serializer, that is used instead
 * of the {@code @type} property, but {@code @JsonTypeInfo} with class names is rejected
 * at startup.
 * <h2>Values declared as Object</h2>
 * <ul>
 * <li>{@code String}, {@code Boolean}, {@code Integer}, {@code BigInteger},
 * {@code Double}, lists and maps arrive unchanged. With JSON, {@code NaN} and infinity
 * arrive as a {@code String}.</li>
 * <li>A {@code Long} arrives unchanged with CBOR. A small one becomes an {@code Integer}
 * with JSON, in a {@code long[]}, and as a property of a record or bean.</li>
 * <li>A {@code UUID}, an enum or a {@code java.time} value arrives as a
 * {@code String}.</li>
 * <li>{@code Float} and {@code BigDecimal} arrive unchanged with CBOR, and as a
 * {@code Double} with JSON.</li>
 * <li>A {@code byte[]} or {@code ByteBuffer} arrives as a {@code byte[]} with CBOR, and
 * as a Base64 {@code String} with JSON.</li>
 * <li>A record or bean arrives as a {@code Map}.</li>
 * </ul>
 * <h2>Spring Data</h2>
 * <p>
 * A sorted {@code Page} or {@code Slice} also has a {@code sort} property, so that
 * {@code nextPageable()} keeps the order. An omitted or null {@code Pageable} arrives as
 * the first page, with the default page size of controllers, and such a {@code Sort} as
 * unsorted. A {@code Pageable} above the limit fails with INVALID_ARGUMENT.
 * {@code JpaSort.unsafe} arrives as a plain {@code Sort}, because a caller must not be
 * able to insert expressions into a query.
 * <h2>Speed of CBOR</h2>
 * <p>
 * Jackson decides how a type is sent, but faster code writes and reads the usual ones:
 * records, beans, Kotlin data classes, sealed types, collections, maps with
 * {@code String} keys, {@code Optional}, pages, arrays, numbers, text, enums,
 * {@code UUID}, {@code Instant}, {@code LocalDate}, {@code LocalDateTime} and
 * {@code OffsetDateTime}. Jackson handles each other property, and those with their own
 * serializer or format. Payloads, values and errors are the same either way.
 * <p>
 * If a payload fails, or has unknown fields or another order of them, Jackson handles it
 * again from the start. So constructors, accessors and deserializers may run twice.
 * Jackson does all the work in a native image, for payloads with files, and if a
 * customizer changes a {@code SerializationFeature} or {@code DeserializationFeature}.
 * <h2>Buffer ownership</h2>
 * <p>
 * The codecs create unpooled heap buffers. They may be released, but nothing leaks if
 * they are not.
 * <p>
 * The arguments of a call are fixed when its method returns, or when its publisher is
 * subscribed to, unless they contain files and the caller is an event loop. The fallback
 * of such a call gets copies that are decoded from the request, or the caller's objects
 * if their types cannot be decoded. An item of a stream is fixed when it is emitted.
 * <p>
 * A raw payload is a single {@code byte[]}, {@code ByteBuffer} or {@code ByteBuf}. It is
 * copied only where that cannot be avoided:
 * <ul>
 * <li>A {@code byte[]} or {@code ByteBuffer} is sent without a copy as the single result
 * of a handler, and as the argument of a call that waits for its response. The position
 * of a {@code ByteBuffer} does not move.</li>
 * <li>A {@code ByteBuf} argument belongs to the caller. Release it when the call has
 * ended, not before: each attempt to send it retains its own reference.</li>
 * <li>A {@code ByteBuf} that is returned as a result or a stream item is owned by the
 * runtime, which releases it, also if the call has ended. A cancelled publisher or future
 * returns nothing: use {@code doOnDiscard}, or the result of {@code complete}. Kotlin
 * drops the result of a cancelled suspend function, so return no pooled buffer from
 * one.</li>
 * <li>Most {@code byte[]} payloads of 4 to 128 KB are received without a copy: the
 * receiver gets the array that the data was read into. A larger payload arrives in
 * fragments, and is copied once into its array.</li>
 * <li>A {@code ByteBuf} that was received belongs to the receiver, which may release it
 * or return it as a result. Nothing leaks if it is not released.</li>
 * <li>A {@code ByteBuffer} that was received is a view of the received bytes. It stays
 * valid for as long as it is referenced.</li>
 * <li>Inside an array, record or collection, all three types are serialized like any
 * other value: they are copied and never released.</li>
 * </ul>
 * <p>
 * The caller and the service must both declare a raw type, unless the side with the raw
 * type converts the bytes itself. The service logs a warning if only one side declares a
 * raw type for a parameter. No warning is logged for a result.
 */
@NullMarked
package io.rpcnet.codec;

import org.jspecify.annotations.NullMarked;
