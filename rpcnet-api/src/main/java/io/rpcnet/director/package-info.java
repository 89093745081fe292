/**
 * Directors: nodes that forward calls from outside the cluster to its workers.
 * <p>
 * A director relays a token from the request or from the SETUP frame with each call. A
 * slow receiver delays only its own stream. When no node exports a contract any more, the
 * director removes its metrics within 20 minutes of the last call, unless
 * {@code rpcnet.director.forward} names it without a wildcard.
 * <p>
 * A worker that rejects a call because {@code rpcnet.security.directors} does not list
 * the director logs the director's name.
 * <p>
 * A director buffers only about 128 KB of each stream, or one or two larger items, so it
 * can forward a gigabyte with a heap of 128 MB. An application that calls only directors
 * cannot broadcast, because it has no list of the workers.
 * <p>
 * After a Spring Cloud refresh, a director applies its new retry properties and
 * concurrency limit to the calls that it forwards. A forwarded RPC call keeps the timeout
 * that its caller has set. Calls over HTTP use the new {@code rpcnet.client.timeout}.
 * <h2>Failover</h2> After joining its cluster, a director waits up to
 * {@code rpcnet.client.wait-for-worker} for local workers before it fails over. A region
 * without a worker rejects a call immediately. Connections to other regions stay open, so
 * an unreachable region does not delay local calls. They are closed if calls are in
 * flight and nothing arrives for {@code wait-for-worker}. If no region is left, new calls
 * fail after the same time.
 * <p>
 * If the CLI is connected to a director, it can also call the contracts that fail over to
 * another region.
 * <h2>Attached workers</h2> On a director, an attached worker appears in
 * {@link io.rpcnet.cluster.ClusterMembership} and its events, counts as a worker for
 * readiness, and is marked as {@code attached} in {@code /actuator/rpcnet/workers}. It is
 * not a member for {@code rpcnet.cluster.startup}, partition detection or
 * {@code rpcnet check}.
 * <p>
 * Each key of {@code rpcnet.director.attach} is a DNS name or a SPIFFE ID, in which an
 * asterisk matches one whole label or path segment. A key that is only an asterisk
 * matches every trusted certificate. In contract names, an asterisk matches any
 * characters. A director rejects a worker that exports more than 256 granted contracts.
 * <p>
 * The worker's {@code identity} tag is the first name in its certificate. A call can also
 * request any other name in the certificate that matches a key of {@code attach}. If the
 * requested name matches a key other than the bare wildcard, only attached workers
 * receive the call, even if the director exports the contract itself.
 * <p>
 * The worker connects to a new director within seconds. If ten attempts reach only
 * directors to which it is already attached, it logs a warning, and then retries at least
 * every 15 seconds. When a connection reaches the worker's
 * {@code rpcnet.server.max-connection-age}, or a certificate is no longer trusted, the
 * worker first opens a new connection. The old one closes after its last call, or after
 * 30 seconds if its certificate is not trusted. A worker that reconnects keeps its id, so
 * the director replaces the old connection even if it has not noticed the loss.
 * <p>
 * A draining worker notifies each director, and waits up to
 * {@code rpcnet.lifecycle.drain-timeout} for the confirmations. It stays attached, and is
 * listed as {@code DRAINING}.
 * <h2>Withheld tokens</h2> {@code rpcnet.director.withhold-tokens} applies to forwarded
 * calls, and to the relayed and per-contract tokens of the director's own typed clients.
 * Regardless of it, an attached worker never receives the director's own connection
 * token, or the token of a call to a built-in service.
 * <p>
 * The director's properties and converters determine the name and permissions in a
 * voucher, so the worker needs no issuer. If it sets {@code issuer-uri} or
 * {@code audiences}, it rejects the vouchers of JWTs that do not match. The worker's
 * {@code rpcnet.security.identities} grants such a caller nothing, and its access rules,
 * including {@code PreAuthorize} annotations, see no other claims. If the director
 * rejects the token, the call fails with the director's reason.
 * <p>
 * A worker ignores the voucher if it has neither verified the director's host name nor
 * lists the director in {@code rpcnet.security.directors}. The call then fails, unless
 * its method is open and the worker has no issuer. The {@code rpcnet} command lists such
 * a worker without its metrics, and cannot drain it with a token.
 */
@NullMarked
package io.rpcnet.director;

import org.jspecify.annotations.NullMarked;
