package io.rpcnet.lifecycle;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for readiness, draining and graceful shutdown, bound to {@code
 * rpcnet.lifecycle}.
 *
 * @param drainTimeout Time after which in-flight requests are terminated when the node
 * drains or shuts down gracefully. A shutdown waits for outgoing calls within the same
 * time.
 * @param streamDrainTimeout Time after which streams and channels are terminated when the
 * node drains or shuts down gracefully.
 * @param readinessMode Which calls the node gets while Spring Boot reports it as not
 * ready: 'strict' for only its own, 'last-resort' for those that no ready node can serve,
 * or 'off' for its full share.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.lifecycle")
public record LifecycleProperties(@DefaultValue("20s") Duration drainTimeout,
		@DefaultValue("5s") Duration streamDrainTimeout, @DefaultValue("strict") ReadinessMode readinessMode) {

}
