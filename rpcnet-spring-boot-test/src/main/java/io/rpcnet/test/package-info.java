/**
 * Support for testing applications without ports, certificates or tokens. Start with
 * {@link io.rpcnet.test.AutoConfigureRpcTest}.
 *
 * <h2>Contract check</h2>
 * <p>
 * Every {@code @SpringBootTest} that starts the application compares the exported
 * contracts with {@code rpcnet-contracts.json}, with or without that annotation. If there
 * are breaking changes, the first such test class fails after its last test. Warnings are
 * only logged. Callers write requests and read responses, so the result of a change can
 * depend on the direction:
 * <ul>
 * <li>A wider type fails only in a response. Examples are {@code int} to {@code long},
 * {@code Integer} or {@code Optional<Integer>}, {@code Date} to {@code Instant}, and an
 * enum to {@code String}.</li>
 * <li>A narrower type fails only in a request. Examples are {@code long} to {@code int},
 * {@code Instant} to {@code Date}, and {@code Object} to {@code Integer}.</li>
 * <li>A type with another meaning always fails, such as {@code LocalDateTime} to
 * {@code OffsetDateTime}.</li>
 * <li>{@code String} to a number fails in a request. It warns in a response, because only
 * Jackson reads a number as a string.</li>
 * <li>{@code List} to {@code Set} warns in a request.</li>
 * <li>A removed or renamed field always fails. With {@code @JsonAlias} for the old name,
 * a renamed field or enum constant fails only in a response.</li>
 * <li>A removed computed getter warns in a response. It fails in a request if the class
 * gains a primitive field of the same kind, because the service takes that for a renamed
 * field.</li>
 * <li>A new enum constant fails in a response, unless the recorded enum has a
 * {@code @JsonEnumDefaultValue}.</li>
 * <li>A new subtype of a sealed type fails in a response, or warns if there is a
 * {@code defaultImpl}.</li>
 * <li>{@code @JsonInclude(NON_EMPTY)} on a string, list or map fails in a response.</li>
 * <li>A new or stricter validation constraint that the service enforces fails in a
 * request.</li>
 * <li>An appended optional parameter passes, but warns about other RSocket clients if it
 * is the first or second.</li>
 * <li>A renamed parameter warns, because HTTP callers and the CLI use the names.</li>
 * <li>A business error that is replaced by another type fails.</li>
 * </ul>
 * <p>
 * Protobuf messages have their own rules, also in business errors:
 * <ul>
 * <li>Another message type fails, even if it has the same fields.</li>
 * <li>A new field or enum constant passes, unless its number was reserved, or it is a
 * required field of a request. A new constant also fails in a response if the enum is
 * closed, as in proto2.</li>
 * <li>Another default value fails, and so does a field that loses its presence, such as
 * the {@code optional} of proto3. A field of a request that gains presence warns.</li>
 * <li>A number that is no longer reserved fails.</li>
 * <li>Another number, type or JSON name of a field or constant fails. A renamed field
 * cannot be told from a reused number, and breaks callers that use JSON.</li>
 * <li>A removed field or constant warns if its number is now reserved, and otherwise
 * fails.</li>
 * <li>Existing fields that begin or cease to share a {@code oneof} fail.</li>
 * </ul>
 * <p>
 * The check cannot detect these changes:
 * <ul>
 * <li>Changes inside an {@code Any}, lite protobuf messages, raw bytes, custom formats,
 * or subtypes whose discriminator is not a property.</li>
 * <li>Changed property types of a class that is written as an array, and reordered enums
 * that are written as ordinals.</li>
 * <li>Changes to the code of a custom serializer, deserializer or constraint validator.
 * The check assumes that a deserializer that you add to a request type still reads the
 * old form.</li>
 * <li>Elements of a Kotlin parameter that may no longer be null.</li>
 * <li>New cross-parameter constraints, constraints on map keys, and newly required
 * permissions.</li>
 * <li>{@code NaN} and infinity, which fail if {@code double} becomes
 * {@code BigDecimal}.</li>
 * </ul>
 */
@NullMarked
package io.rpcnet.test;

import org.jspecify.annotations.NullMarked;
