package io.rpcnet.lifecycle;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of draining, read from {@code rpcnet.lifecycle}.
 *
 * @param drainTimeout How long running requests may take after this node refuses new
 * ones. Requests that take longer are cut off.
 * @param streamDrainTimeout How long running streams and channels may take after this
 * node refuses new ones. Those that take longer are cut off.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.lifecycle")
public record LifecycleProperties(@DefaultValue("20s") Duration drainTimeout,
		@DefaultValue("5s") Duration streamDrainTimeout) {

}
