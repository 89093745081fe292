/**
 * The web page that shows a running cluster. Nodes serve it as an actuator endpoint, and
 * the command {@code rpcnet ui} on the machine of its user.
 * <p>
 * The Javadoc of {@code io.rpcnet.observability} describes what the page shows.
 */
@NullMarked
package io.rpcnet.internal.cli.page;

import org.jspecify.annotations.NullMarked;
