/**
 * Calls to services as JSON over HTTP.
 * <p>
 * The guide's page "JSON over HTTP" describes the usage, and this page the exact rules.
 * <h2>Requests</h2>
 * <ul>
 * <li>A controller under {@code rpcnet.http.path} keeps its requests. Methods that cannot
 * be offered are logged.</li>
 * <li>{@code Content-Type: application/json} is required even without arguments, which
 * prevents calls from HTML forms.</li>
 * <li>A missing argument is null, zero or false, unless the parameter is non-null. An
 * unknown field of a value is ignored. Bytes are required if they are the only
 * argument.</li>
 * <li>A Kotlin default value applies only if all later arguments are missing too, and the
 * method has at least two parameters.</li>
 * <li>Unless {@code rpcnet.http.lenient} is true, input that would become another value
 * gets 400: for example an unknown time zone, an unknown enum constant despite a default,
 * a repeated field or map key, a field together with its {@code @JsonAlias}, a fraction
 * for an integer, 30 February, or a number for a date after the year 9999.</li>
 * <li>A number for a date means seconds, but days for a {@code LocalDate}, and
 * milliseconds for a {@code Date} or {@code Calendar}.</li>
 * <li>Conflicting values of the headers in {@code rpcnet.http.headers} get 400.</li>
 * <li>The {@code Rpcnet-Timeout} header counts from the arrival of the request.</li>
 * </ul>
 * <h2>Responses and streams</h2>
 * <p>
 * A method that returns {@code void}, null, or an empty {@code Mono} or {@code Optional}
 * responds with 204. A one-way call gets 202 when the handler is about to run. Later
 * failures, such as of Bean Validation, are only logged. A response that is too large for
 * the director gets 500. A contract, version or method that is not offered gets 404. To
 * map the application's exceptions, use an {@code RpcExceptionMapper}, because
 * {@code @ExceptionHandler} methods do not apply.
 * <p>
 * If a handler calls another service and does not catch its failure, three kinds of
 * failure remain a 4xx: {@code NOT_FOUND}, a business error that the handler's own method
 * declares, and a {@code ResponseStatusException} or similar exception with a 4xx other
 * than 401, 403 and 429. Any other failure results in 500, with these exceptions:
 * {@code DEADLINE_EXCEEDED} gets 504, and {@code ABORTED} gets 502. {@code UNAVAILABLE},
 * {@code CANCELLED} and {@code RESOURCE_EXHAUSTED} get 503 if the method is idempotent,
 * and otherwise 502. For an {@linkplain io.rpcnet.RpcException#isQuotaExceeded() exceeded
 * quota}, 429 replaces that 503.
 * <p>
 * If a call fails after its handler has started, 502 replaces 429 and 503, unless a retry
 * is safe. A retry is safe if the method is idempotent, or if the handler asks for one by
 * throwing its own {@code RpcException} with {@code retryAfter}.
 * <p>
 * The node logs the message of a 5xx at {@code WARN}. After a warning about a 502, 503 or
 * 504, it logs further failures with these statuses at {@code DEBUG} for ten seconds.
 * <p>
 * A stream is sent in UTF-8, only as fast as the client reads. The first heartbeat is
 * sent after one second (ten if a director has no worker), and then one every
 * {@code rpcnet.http.heartbeat-interval}.
 * <h2>Filters and threads on Spring MVC</h2>
 * <p>
 * A blocking handler runs on the request thread, within the limits of the handler pool.
 * It sees the request scope, the locale and the thread-locals of filters, except in a
 * one-way call, which outlives its request. Handler interceptors get the service's method
 * as a {@code HandlerMethod}. JPA's open-in-view applies only as over RSocket. Queued
 * calls and slow clients also hold request threads, so check
 * {@code server.tomcat.threads.max}.
 * <p>
 * While a future, a stream or a forwarded call is pending, the request holds no thread,
 * and it continues in async dispatches. {@code preHandle} runs again in each, but cannot
 * reject the call there. The request keeps its thread if a filter does not support async
 * requests or caches a single response, and with {@code MockMvc}, where tests need no
 * {@code asyncDispatch}. Once a filter has sent a response before its call has ended, the
 * node logs a warning, and each call holds a request thread.
 * <h2>Spring Security</h2>
 * <p>
 * The filter chain may authenticate a request in any way, for example by a session. On
 * Spring MVC, a user who fails the application's {@code authenticated()} rule, such as
 * for lack of a second factor, gets 401. A request that the filter chain rejects gets
 * Spring Security's response, and does not appear in RpcNet's metrics or access log. The
 * node warns at startup if the default access rule closes methods of an anonymous
 * contract.
 * <p>
 * To leave authentication to RpcNet, use {@code permitAll()} for the path of the calls.
 * RpcNet then verifies the bearer token itself.
 * <p>
 * {@code oauth2ResourceServer} needs a configured issuer. Omit it in development mode,
 * and RpcNet verifies the tokens itself.
 * <p>
 * The filter chain must handle the CORS preflight request, which has no credentials.
 * Calls need no CSRF token, because another site can send {@code application/json} only
 * after a preflight. This holds as long as CORS allows credentials only for trusted
 * origins. With Spring WebFlux, declare the CORS mapping as a
 * {@code CorsConfigurationSource} bean, and exclude the path of the calls with
 * {@code requireCsrfProtectionMatcher}.
 * <h2>Directors</h2>
 * <p>
 * A director verifies the token, and passes it on as for other forwarded calls. It copies
 * each value unchanged, so numbers keep all their digits. The worker applies its access
 * rules and interceptors, and needs no HTTP configuration. Load balancing, retries and
 * failover also apply to HTTP calls.
 * <p>
 * HTTP callers pass arguments by name, so a director reads the parameter names from the
 * workers' built-in {@code rpcnet.Catalog} service. If you restrict access to that
 * service, permit the director's certificate. Without that permission, calls get 503, and
 * the director logs "Cannot read the description of".
 * <p>
 * During a rolling update, a director offers the methods of old and new workers, and
 * warns about incompatible parameters. It queries the catalogs of at most four attached
 * workers, and only for versions that no member exports. When the last worker leaves,
 * calls get 503. Requests that the director rejects itself appear as {@code unknown} in
 * its metrics and access log.
 * <h2>Limits</h2>
 * <ul>
 * <li>A node reads the body only after it has authenticated the caller.</li>
 * <li>The body is limited to {@code rpcnet.server.max-payload-size}, and to about a tenth
 * of the heap that remains after 40 MB, or a twentieth of a heap under 80 MB.</li>
 * <li>The nesting depth of 200 includes the object of arguments.</li>
 * <li>The memory for payloads is shared with RSocket. Above 8 KB, a request body counts
 * three times, and a response or an item once until the client has read it.</li>
 * <li>A client that reads nothing of a pending response is disconnected after
 * {@code rpcnet.http.write-timeout}, or after 5 seconds if the response is large and that
 * memory is low. A shorter timeout of the web server also applies.</li>
 * <li>{@code rpcnet.server.max-requests-per-connection} applies to all HTTP calls and
 * streams together.</li>
 * <li>With HTTP/2 on Tomcat, a client that reads slowly can delay the shutdown until
 * {@code spring.lifecycle.timeout-per-shutdown-phase} has passed.</li>
 * </ul>
 * <h2 id="openapi">OpenAPI</h2>
 * <p>
 * A director's document also has the contracts that it forwards, and changes with its
 * workers. The server URL is relative, such as {@code ../rpc}, so that Swagger UI works
 * with any context path, and behind a proxy that keeps the last path segment.
 * <h3>Names</h3>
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
 * Because names begin with the contract's name and version, they normally do not change
 * when the application offers other contracts or versions.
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
 * <h3>Limits of the schemas</h3>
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
package io.rpcnet.http;

import org.jspecify.annotations.NullMarked;
