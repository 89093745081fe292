/**
 * The web page that shows a running cluster. Nodes serve it as an actuator endpoint, and
 * the command {@code rpcnet ui} on the machine of its user.
 * <p>
 * The public types of this package serve the CLI and the web UI. They are not meant for
 * applications.
 */
@NullMarked
package io.rpcnet.cli.page;

import org.jspecify.annotations.NullMarked;
