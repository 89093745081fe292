/**
 * Shows a node to operators, and drains it. Open {@link RpcEndpoint} first, then
 * {@link CoordinatedDrain}.
 * <h2>Fields of the views</h2>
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
 * <h2>Responses of the actions</h2>
 * <p>
 * {@code drain} and {@code resume} respond with the progress of draining in
 * {@code drain}, and with {@code changed}, which states whether the request changed it.
 * {@code weight} and {@code tags} respond with the updated description of the node.
 * {@code reload} gives the reason for each {@code REFUSED} bundle.
 * <h2>Requests from browsers and other regions</h2>
 * <p>
 * {@link CrossOriginGuard} uses the {@code Sec-Fetch-Site} and {@code Origin} headers,
 * which only browsers send, so other clients are not affected.
 * <p>
 * A director's request to the {@code rpcnet.Catalog} of another region has an empty
 * {@code text/x.rpcnet.from-region} metadata entry, so that it is not passed on to a
 * third region.
 */
@NullMarked
package io.rpcnet.internal.operations;

import org.jspecify.annotations.NullMarked;
