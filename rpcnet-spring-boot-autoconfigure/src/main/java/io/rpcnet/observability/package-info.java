/**
 * Auto-configuration of metrics, tracing, the access log and the Actuator endpoint, and
 * the observation conventions.
 */
@NullMarked
package io.rpcnet.observability;

import org.jspecify.annotations.NullMarked;
