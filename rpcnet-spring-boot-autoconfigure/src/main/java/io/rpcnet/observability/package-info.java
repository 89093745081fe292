/**
 * Auto-configuration of metrics, tracing, the access log and the Actuator endpoint, and
 * the observation conventions.
 * <p>
 * The reference guide lists the metrics. Their tags have these special values:
 * <ul>
 * <li>A call that the caller cancels has the {@code CANCELLED} status on both sides.</li>
 * <li>In {@code rpc.oneway.dropped}, {@code service} and {@code method} are
 * {@code unknown} if a connection dropped the call without reading it.</li>
 * <li>In a director's {@code rpc.oneway.dropped} and {@code rpc.overflow},
 * {@code service} is {@code *} if no member has exported the contract.</li>
 * <li>{@code rpc.refusals} counts rejections by access rules, method security and
 * handlers. Its {@code type} is {@code unauthenticated}, {@code permission_denied} or, if
 * the token could not be verified, another status such as {@code unavailable}.</li>
 * </ul>
 * <p>
 * A service's series exist from startup and a client's from its creation, with the value
 * 0. Those of a called node appear with the first connection to it, and
 * {@code rpc.node.latency} also includes calls that end without a response.
 * {@code cluster.members} has a series for every role and state, and
 * {@code cluster.contract.workers} counts workers regardless of the contract's
 * {@code peer-identities}.
 */
@NullMarked
package io.rpcnet.observability;

import org.jspecify.annotations.NullMarked;
