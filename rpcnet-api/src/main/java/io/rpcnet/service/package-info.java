/**
 * Extension points for handling incoming calls, such as
 * {@link io.rpcnet.service.RpcServerInterceptor}.
 * <h2 id="catalog">Catalog</h2>
 * <h3>Methods in the catalog</h3>
 * <p>
 * {@code rpcnet.Catalog} lists each contract with its {@code name}, {@code version} and
 * {@code methods}. Besides its {@code name}, a method has these fields:
 * <ul>
 * <li>{@code interaction}: {@code request-response}, {@code request-stream},
 * {@code request-channel} or {@code fire-and-forget}.</li>
 * <li>{@code request}: the schema of the request payload, which is an array if the method
 * has several parameters, or one item for a channel. Absent if nothing is sent.</li>
 * <li>{@code parameterNames}: the names of the parameters that are sent. Absent if there
 * are none, or if both the contract and the service were compiled without
 * {@code -parameters}.</li>
 * <li>{@code parameters}: present if a channel has parameters before its stream. It
 * describes the first payload, which is an array of their values.</li>
 * <li>{@code response}: the schema of the response, or of one stream item. Absent if the
 * method returns nothing.</li>
 * <li>{@code idempotent}: true if a call is safe to retry.</li>
 * <li>{@code errors}: the business errors, each with its {@code type}, its {@code status}
 * and the schema of its {@code details}.</li>
 * </ul>
 * <h3>Schemas</h3>
 * <p>
 * Schemas follow draft 2020-12. A request schema describes what the service accepts, and
 * a response schema what it writes, in the default JSON format. Classes, enums and sealed
 * types are definitions in {@code $defs}. A value may be null unless it is a primitive or
 * declared as non-null. An empty schema accepts anything, and stands for {@code Object}
 * or a type with a custom serializer or deserializer. A strict validator rejects a few
 * values that RpcNet writes or accepts: numbers in strings, including {@code "NaN"}, and
 * an {@code OffsetTime} without seconds.
 * <p>
 * A node describes each contract on the first request. To find the default values of
 * validated properties, it may deserialize a class from an empty object.
 * <h3>Keywords</h3>
 * <ul>
 * <li>{@code title}: the Java name of a type, such as {@code Page<Order>} or
 * {@code Instant}.</li>
 * <li>{@code format} of numbers: {@code int8}, {@code int16}, {@code int32},
 * {@code int64}, {@code float}, {@code double} or {@code decimal}. A {@code BigInteger}
 * has none.</li>
 * <li>{@code format} of strings: {@code date-time}, {@code date-time-local},
 * {@code date-time-zoned}, {@code date}, {@code time}, {@code time-local},
 * {@code duration}, {@code period}, {@code year-month}, {@code month-day},
 * {@code zone-id}, {@code zone-offset}, {@code uuid}, {@code uri} or {@code char}.
 * {@code examples} has a valid value.</li>
 * <li>{@code x-quoted}: the number is written as a string, and is also accepted as
 * one.</li>
 * <li>{@code x-precision}: the smallest unit of a time, {@code seconds} or
 * {@code milliseconds}.</li>
 * <li>{@code x-time-pattern}, {@code x-time-zone}: the pattern and time zone of
 * {@code @JsonFormat}.</li>
 * <li>{@code contentEncoding}: {@code base64} for bytes in JSON, which are a byte string
 * in CBOR, or {@code binary} if the payload is raw bytes, or a protobuf message that has
 * no JSON form on this node.</li>
 * <li>{@code x-protobuf-type}: the type of a protobuf message or field as it is declared,
 * with full names, which are also the titles. Unsigned integers have the formats
 * {@code uint32} and {@code uint64}.</li>
 * <li>{@code x-protobuf-number}, {@code x-protobuf-oneof}: the number of a field, and the
 * name of its {@code oneof}.</li>
 * <li>{@code x-protobuf-presence}, {@code x-protobuf-default}: whether a scalar field
 * shows that it is absent, and its default as text unless that is zero or empty. The
 * default of an enum is its number.</li>
 * <li>{@code x-protobuf-closed}: the field cannot hold an unknown enum constant.</li>
 * <li>{@code x-protobuf-constants}, {@code x-protobuf-reserved}: the numbers of an enum's
 * constants, and the first and last number of each reserved range.</li>
 * <li>{@code propertyNames}: the keys of a map, unless they can be any string.</li>
 * <li>{@code oneOf}, {@code discriminator}: the subtypes of a sealed type. As in OpenAPI,
 * {@code discriminator} has the {@code propertyName} and the {@code mapping} of its
 * values.</li>
 * <li>{@code required}: in a request, the properties that must be sent; in a response,
 * those that are always written.</li>
 * <li>{@code x-optional}: the value is {@code @Nullable} or {@code Optional}, or has a
 * Kotlin default value. On a {@code Mono} or future, the response may be empty.</li>
 * <li>{@code readOnly}: a computed property, which the service ignores in a request.</li>
 * <li>{@code writeOnly}: a property that the service accepts but never writes.</li>
 * <li>{@code x-aliases}, {@code x-enum-aliases}: other accepted names of a property, and
 * of constants.</li>
 * <li>{@code x-enum-default}: the constant that replaces unknown constants.</li>
 * <li>{@code x-enum-varnames}: the Java names of the constants, if they differ from the
 * values.</li>
 * <li>{@code x-single-value}: the service accepts one item in place of a list.</li>
 * <li>{@code x-case-insensitive}: the service accepts names in any case.</li>
 * <li>{@code x-type-id}: distinguishes classes with the same {@code title}.</li>
 * <li>{@code x-variant}: marks a class that is in a view or lacks ignored
 * properties.</li>
 * <li>{@code x-wraps-null}: marks a class whose {@code @JsonValue} may be null.</li>
 * <li>{@code x-layout}: a class is written as an array, or with
 * {@code @JsonIdentityInfo}. The schema does not describe such values fully.</li>
 * <li>{@code minimum}, {@code maxLength}, {@code pattern} and similar: the validation
 * constraints that the service enforces. {@code x-constraints} names those without a
 * keyword, such as {@code Email}.</li>
 * </ul>
 * <p>
 * The CLI reads the types of parameters from {@code rpcnet.Catalog}. It leaves the
 * enforcement of validation constraints to the service.
 * <h2>Health</h2>
 * <p>
 * {@code rpcnet.Health} responds on an event loop, so a response shows that at least one
 * event loop is not blocked. The {@code version} in the response of {@code health} is
 * {@code spring.application.version}, or {@code unknown} if that property is not set.
 * <h2 id="early-rejection">Early rejection</h2>
 * <p>
 * The pool of blocking handlers estimates the wait of a call from the measured times of
 * each method, once three rounds of its threads have run the method, and calls have been
 * waiting for half of the timeout. If a method has suddenly become ten times slower,
 * calls wait for the whole timeout, because a dependency may recover. The estimate is
 * optimistic, so a burst that fits into its deadlines succeeds, unless its calls become
 * much faster after that time.
 * <p>
 * After a rejection, the contract counts as overloaded until rejections have stopped for
 * up to a second. Meanwhile, a call may wait for only a quarter of its timeout, and fewer
 * calls are admitted if their handlers compete for the CPU.
 * <p>
 * Of the 8 reserve threads, the first contract gets up to 4, and at least four contracts
 * get one. A warning is logged if calls are queued while all threads have been waiting
 * for responses for half a second.
 * <p>
 * If {@code rpcnet.server.handlers.max-threads} is lower than
 * {@code rpcnet.server.max-concurrent-requests}, accepted calls may wait for a thread.
 * With virtual threads, early rejection covers only calls whose thread has not started
 * because all processors are busy.
 * <h2 id="adaptive-limit">Adaptive limit</h2>
 * <p>
 * Each method is measured in rounds of a tenth to a half of its callers' timeout. A
 * handler counts until it has ended, even if its call was cancelled. A business error
 * counts as a result. Calls that take less than 15% of their timeout have not waited, and
 * neither start nor prevent a limit.
 * <p>
 * A limit begins if the latency of nearly all other calls has risen in three steps, and
 * most of them now miss their deadline. Results that come only at the last moment replace
 * the steps. A slowdown that causes no misses does not trigger it, and neither does a
 * dependency that hangs. Only a surge of load triggers it earlier, once the backlog takes
 * longer than the timeout, and exceeds the usual calls of 1.5 timeouts.
 * <p>
 * The limit is raised while calls take less than half of their timeout on average, and
 * cut otherwise. It is lifted after four timeouts without a rejection. If cuts halve the
 * results without lowering the latency, it is undone, whatever other methods do. No limit
 * then begins for four timeouts, unless calls also fail without it.
 */
@NullMarked
package io.rpcnet.service;

import org.jspecify.annotations.NullMarked;
