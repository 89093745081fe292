/**
 * Creates the OpenAPI document of the offered contracts. Start with
 * {@link io.rpcnet.internal.http.openapi.OpenApiDocuments}.
 * <p>
 * A director's document also has the contracts that it forwards, and changes with its
 * workers. The server URL is relative, such as {@code ../rpc}, so that Swagger UI works
 * with any context path, and behind a proxy that keeps the last path segment.
 * <h2>Names</h2>
 * <p>
 * For the {@code shop.Tickets} contract:
 * <ul>
 * <li>The tag is {@code shop.Tickets}. Version 2 has {@code shop.Tickets.v2}, and its
 * other names begin with {@code ShopTicketsV2}.</li>
 * <li>The {@code book} method is {@code ShopTickets_book}, and its arguments are
 * {@code ShopTicketsBookArguments}.</li>
 * <li>The {@code Card} class is {@code ShopTicketsCard} in responses and
 * {@code ShopTicketsCardInput} in requests. Their required properties and constraints
 * differ.</li>
 * <li>The {@code Category} enum is {@code ShopTicketsCategory}.</li>
 * <li>The {@code shop/sold-out} business error is {@code ShopTicketsSoldOutProblem}, with
 * {@code ShopTicketsSoldOutDetails}. Any other error is a {@code Problem}.</li>
 * </ul>
 * <p>
 * A class that two contracts share has a schema in each. A class that is used with and
 * without {@code @Valid}, or both directly and through its sealed type, has one schema
 * that accepts both uses.
 * <p>
 * If different classes or methods would get the same name, each gets a suffix, as in
 * {@code ShopTicketsCard_35c9cad2}. The suffix is a hash of the contract and the class or
 * method, so further methods and classes do not change it. If a class is also used in a
 * view or with {@code @JsonIgnoreProperties}, the whole class keeps the name, and each
 * reduced variant gets a hash of what reduces it.
 * <h2>Limits of the schemas</h2>
 * <p>
 * The schemas come from the catalog, and share its limits. In addition:
 * <ul>
 * <li>A {@code BigInteger} is a {@code number} with {@code multipleOf: 1}, because
 * generators map an {@code integer} to at most 64 bits.</li>
 * <li>A {@code Duration} and an {@code OffsetTime} have a pattern, because the standard
 * formats exclude some of their values.</li>
 * <li>A date before the year 0 or after 9999, such as {@code LocalDate.MAX}, does not fit
 * its format. With a wider schema, generated clients would have no plain date type.</li>
 * <li>In a response, a {@code double}, {@code float} or {@code Number} may also be
 * {@code "NaN"}, {@code "Infinity"} or {@code "-Infinity"}, and is nullable in generated
 * clients.</li>
 * <li>In a response, a class with {@code @JsonValue} is nullable unless that value is
 * declared non-null.</li>
 * <li>A {@code @Pattern} is translated to JavaScript's syntax. If that is not possible,
 * it is listed under {@code x-constraints}.</li>
 * <li>A {@code Set} is a plain array, and the keys of a map are any strings. Aliases of
 * properties, constants and subtypes are not listed.</li>
 * <li>A {@code ZonedDateTime} is a plain string, because its zone is not valid in a
 * {@code date-time}.</li>
 * <li>In generated clients, a sealed type in a response is always nullable. The Java
 * client could otherwise not read a null.</li>
 * <li>In Swagger UI, the example of a sealed argument has only its {@code @type}. The
 * Schema tab lists the other properties.</li>
 * <li>A contract with more than 2,000 methods or 10,000 schemas is listed without its
 * methods, and the node logs a warning.</li>
 * </ul>
 * <p>
 * JavaScript parses every JSON number as a {@code double}, so a large id that is sent
 * back can name another object. The generated Java client does not round numbers.
 * <p>
 * For a stream, the generated Java client returns a file when the stream has ended. In
 * TypeScript, methods such as {@code shopTicketsPaymentsRaw} return the unread
 * {@code Response} in {@code raw}.
 */
@NullMarked
package io.rpcnet.internal.http.openapi;

import org.jspecify.annotations.NullMarked;
