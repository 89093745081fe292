/**
 * Auto-configuration of draining and graceful shutdown.
 * <p>
 * A node that runs on Kubernetes without a web server logs a warning. If its probes do
 * not use HTTP, set {@code logging.level.io.rpcnet.lifecycle.KubernetesAutoConfiguration}
 * to {@code error}.
 */
@NullMarked
package io.rpcnet.lifecycle;

import org.jspecify.annotations.NullMarked;
