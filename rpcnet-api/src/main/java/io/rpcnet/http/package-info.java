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
 * gets 400: for example an unknown enum constant or time zone, a repeated field or map
 * key, a field together with its {@code @JsonAlias}, a fraction for an integer, 30
 * February, or a number for a date after the year 9999.</li>
 * <li>A number for a date means seconds, but days for a {@code LocalDate}, and
 * milliseconds for a {@code Date} or {@code Calendar}.</li>
 * <li>Conflicting values of the headers in {@code rpcnet.http.headers} get 400.</li>
 * <li>The {@code Rpcnet-Timeout} header counts from the arrival of the request.</li>
 * </ul>
 * <h2>Responses and streams</h2>
 * <p>
 * A method that returns {@code void}, null, or an empty {@code Mono} or {@code Optional}
 * responds with 204. A one-way call gets 202 when the handler is about to run, or when a
 * director has sent the call. Later failures, such as of Bean Validation or of a worker
 * that cannot read the arguments, are only logged. A response that is too large for the
 * director gets 500. A contract, version or method that is not offered gets 404. To map
 * the application's exceptions, use an {@code RpcExceptionMapper}, because
 * {@code @ExceptionHandler} methods do not apply.
 * <p>
 * A nested call whose failure is not passed on as a 4xx results in 500, with these
 * exceptions: {@code DEADLINE_EXCEEDED} gets 504, and {@code ABORTED} gets 502.
 * {@code UNAVAILABLE}, {@code CANCELLED} and {@code RESOURCE_EXHAUSTED} get 503 if the
 * method is idempotent, and otherwise 502.
 * <p>
 * A stream is sent in UTF-8, only as fast as the client reads. The first heartbeat is
 * sent after one second (ten if a director has no worker), and then one every
 * {@code rpcnet.http.heartbeat-interval}.
 * <h2>Filters and threads on Spring MVC</h2>
 * <p>
 * A blocking handler runs on the request thread, within the limits of the handler pool.
 * It sees the request scope, the locale and the thread-locals of filters, except in a
 * one-way call, which outlives its request. Handler interceptors get the service's method
 * as a {@code HandlerMethod}. JPA's open-in-view does not apply, as over RSocket.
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
 * rules and interceptors, and needs no HTTP configuration.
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
 */
@NullMarked
package io.rpcnet.http;

import org.jspecify.annotations.NullMarked;
