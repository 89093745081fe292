/**
 * The web page that shows a running cluster. Nodes serve it as an actuator endpoint, and
 * the command {@code rpcnet ui} on the machine of its user.
 * <p>
 * The page presents the summaries of the nodes by these rules:
 * <ul>
 * <li>Problems are those of {@code rpcnet why}.</li>
 * <li>Nodes that have left remain visible for one minute, and failed nodes for ten
 * minutes or until they are replaced.</li>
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
 * <li>If the node that {@code rpcnet ui} is connected to does not describe a contract,
 * the command connects to a member that exports the contract.</li>
 * </ul>
 * <p>
 * The form validates arguments as the CLI does, and numbers keep every digit in requests
 * and responses. In a custom date pattern, it checks only the numeric fields and short
 * month names before the first other field, such as a weekday. Text for a {@code byte[]}
 * argument is sent as UTF-8, and bytes in a response are shown as Base64. If the contract
 * changes, the form keeps the values of unchanged parameters.
 * <p>
 * An argument can be null or omitted if its type allows that. The form warns if the
 * service may read a value differently, such as a number for an {@code Instant}. It also
 * shows the call as a CLI command, quoted for a POSIX shell.
 * <p>
 * The public types of this package serve the CLI and the web UI. They are not meant for
 * applications.
 */
@NullMarked
package io.rpcnet.cli.page;

import org.jspecify.annotations.NullMarked;
