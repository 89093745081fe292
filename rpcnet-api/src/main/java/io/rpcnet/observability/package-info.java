/**
 * Metrics, tracing, the access log, the Actuator endpoint and the web UI.
 * <h2 id="metrics">Metrics</h2>
 * <p>
 * The reference guide lists the metrics. Their tags have these special values:
 * <ul>
 * <li>A call that the caller cancels has the {@code CANCELLED} status on both sides. A
 * caller also cancels a call that times out, so the server may count such a call as
 * {@code CANCELLED} instead of {@code DEADLINE_EXCEEDED}.</li>
 * <li>For calls to nonexistent methods, {@code service} and {@code method} are
 * {@code unknown}, so that callers cannot create additional series.</li>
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
 * <p>
 * A series that counts failures is absent, not 0, until the first failure. The series of
 * a called node are removed ten minutes after that node has gone.
 * <p>
 * If a limit rejects a call before the node has accepted it, the call is counted only in
 * {@code rpc.requests} and {@code rpc.errors}. A call that is rejected later, by the
 * limit of its handler or by the handler pool, is measured like any other failed call. An
 * RSocket request that exceeds a size limit is not counted by the server at all.
 * <p>
 * To reduce the overhead of metrics, set {@code rpcnet.metrics.event-loop-clock} to
 * {@code true}. On an event loop, Micrometer then reads the time of day once for each
 * batch of calls. This does not affect measured durations.
 * <h2 id="logging">Logging</h2>
 * <p>
 * RpcNet modifies the mapped diagnostic context (MDC) only during RpcNet calls. To make
 * Reactor propagate the MDC elsewhere, such as in a scheduled job, register Micrometer's
 * {@code Slf4jThreadLocalAccessor} with the {@code ContextRegistry}.
 * <p>
 * In plain-text logs, RpcNet escapes line breaks, terminal escape sequences and
 * bidirectional control characters. If an exception's message contains such characters,
 * RpcNet logs a copy with the escaped message and the same class and stack trace. In a
 * native image, or if the class computes a message that cannot be escaped, the copy has
 * another class, and its message names the original one.
 * <h2 id="actuator-endpoint">Actuator endpoint</h2>
 * <h3>Fields of the views</h3>
 * <p>
 * Times are in ISO 8601 format, and fields without a value are omitted. An unknown view
 * or action gets the status 404.
 * <ul>
 * <li>{@code node}: {@code drainSince} is the time when draining began.
 * {@code connections} counts incoming ({@code server}) and outgoing ({@code client})
 * connections. {@code inFlight} counts the {@code requests} and {@code streams} that the
 * node is handling, and its outgoing calls ({@code client}).</li>
 * <li>{@code services}: {@code interaction} has the same values as in
 * {@code rpcnet.Catalog}.</li>
 * <li>{@code cluster}: a worker in {@code failed} has rejoined when a node joins with its
 * label or address. A replacement, such as a new Kubernetes pod, has the same role,
 * application name and {@code identity} tag, exports at least the same contracts, and
 * joins after the worker has stopped responding. Each node that joins covers one
 * failure.</li>
 * <li>{@code workers}: for a server at a fixed address, {@code id} and {@code label}
 * contain that address. Each of a director's {@code regions} has {@code name},
 * {@code connected} and {@code inFlight}, and {@code obstacle} if it is not
 * connected.</li>
 * <li>{@code certificates}: covers all SSL bundles in use. {@code chain} is the alias in
 * the key store. {@code subject} is empty if the certificate has none, as with
 * cert-manager; logs and the CLI then show the first alternative name. Each of the
 * {@code alternativeNames} begins with {@code DNS:}, {@code IP:}, {@code URI:} or
 * {@code EMAIL:}. {@code since} is the time when new connections began to use the
 * certificate. {@code updates} contains the last reload of each bundle, with
 * {@code bundle}, {@code result} and {@code time}, and with {@code problem} if the new
 * files were rejected.</li>
 * <li>{@code snapshot}: the member list is {@code nodes}, next to {@code version},
 * {@code timestamp} and {@code namespace}.</li>
 * <li>{@code calls}: {@code received} counts per contract, and {@code sent} per called
 * node. {@code failures} excludes errors that the caller caused. {@code within} counts
 * the calls that completed within each number of milliseconds, out of {@code timed}
 * calls. {@code callers} counts the calls of external callers by certificate name, and
 * those of members without an RPC listener by node id.</li>
 * </ul>
 * <h3>Responses of the actions</h3>
 * <p>
 * {@code drain} and {@code resume} respond with the progress of draining in
 * {@code drain}, and with {@code changed}, which states whether the request changed it.
 * {@code weight} and {@code tags} respond with the updated description of the node.
 * {@code reload} gives the reason for each {@code REFUSED} bundle.
 * <h3>Requests from browsers and other regions</h3>
 * <p>
 * The check of cross-origin requests uses the {@code Sec-Fetch-Site} and {@code Origin}
 * headers, which only browsers send, so other clients are not affected.
 * <p>
 * A director's request to the {@code rpcnet.Catalog} of another region has an empty
 * {@code text/x.rpcnet.from-region} metadata entry, so that it is not passed on to a
 * third region.
 * <h2 id="web-ui">Web UI</h2>
 * <p>
 * The page presents the summaries of the nodes by these rules:
 * <ul>
 * <li>Problems are those of {@code rpcnet why}.</li>
 * <li>If a failing method's handler throws an exception after its call has timed out, the
 * caller sees only the timeout, but {@code rpcnet why} also shows the exception.</li>
 * <li>If a chain of failures leads to a node that has not responded to
 * {@code rpcnet why}, the problem shows {@code Origin unknown}, with the reason.</li>
 * <li>Nodes that have left remain visible for one minute, and failed nodes for ten
 * minutes or until they are replaced. A node that does not respond has no metrics. A node
 * that failed before the page was opened has only its label.</li>
 * <li>The graph puts callers to the left of the nodes that they call, and nodes with the
 * same contracts into one column. On narrow screens, a table replaces it.</li>
 * <li>Each call appears once, under its caller: a member under its label, and an external
 * caller under the name in its certificate. Each node tracks up to 100 names, and for
 * each name up to 100 members without an RPC listener. External callers have only a rate,
 * because they cannot be queried for failures and latencies.</li>
 * <li>All versions of a contract share one row for each method, with the newest
 * signature. Its charts cover up to five minutes since the page was opened. Streams have
 * a rate, but no latency.</li>
 * <li>The metrics of a contract are marked as partial if a node denies access or does not
 * report metrics for each method. A node without Micrometer counts as having no
 * calls.</li>
 * <li>The signatures of a contract are requested from one node, and again only after that
 * node has left.</li>
 * <li>If {@code rpcnet.Catalog} has an access rule, method signatures appear only if the
 * node that serves the page satisfies that rule with its certificate. {@code rpcnet ui}
 * uses your certificate or token instead.</li>
 * <li>If the node that {@code rpcnet ui} is connected to does not describe a contract,
 * the command connects to a member that exports the contract.</li>
 * </ul>
 * <p>
 * The form validates arguments as the CLI does, and numbers keep every digit in requests
 * and responses. In a custom date pattern, it checks only the numeric fields and short
 * month names before the first other field, such as a weekday. Text for a {@code byte[]}
 * argument is sent as UTF-8, and bytes in a response are shown as Base64. If the contract
 * changes, the form keeps the values of unchanged parameters. Each line break in a string
 * is sent as a line feed, and Shift+Enter types one.
 * <p>
 * An argument can be null or omitted if its type allows that. The form warns if the
 * service may read a value differently, such as a number for an {@code Instant}. It also
 * shows the call as a CLI command, quoted for a POSIX shell.
 */
@NullMarked
package io.rpcnet.observability;

import org.jspecify.annotations.NullMarked;
