package io.rpcnet.observability;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the access log, bound to {@code rpcnet.access-log}.
 *
 * @param info Whether to log slow and failed calls at INFO level instead of DEBUG level.
 * @param slow Duration at or above which the access log treats a call as slow.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.access-log")
public record AccessLogProperties(@DefaultValue("false") boolean info, @DefaultValue("1s") Duration slow) {

}
