/**
 * Keeps log lines safe, few and tied to their call. Open {@link Printable} first.
 * <p>
 * The MDC contains the keys of a call:
 * <ul>
 * <li>on every thread that runs the handler or resumes a {@code suspend} function</li>
 * <li>while RpcNet subscribes to the handler's publisher, requests items from it,
 * delivers an item of an incoming stream, or logs the handler's failure</li>
 * <li>on the threads of the Reactor schedulers that the handler uses</li>
 * <li>when the response to one of the handler's own calls arrives</li>
 * </ul>
 * <p>
 * Outside calls, RpcNet does not modify the MDC. An application that wants Reactor to
 * propagate the whole MDC registers Micrometer's {@code Slf4jThreadLocalAccessor}.
 */
@NullMarked
package io.rpcnet.internal.log;

import org.jspecify.annotations.NullMarked;
