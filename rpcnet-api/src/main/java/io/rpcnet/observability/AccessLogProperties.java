package io.rpcnet.observability;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the access log, read from {@code rpcnet.access-log}.
 *
 * @param info Whether slow and failed calls are logged at INFO instead of DEBUG.
 * @param slow The duration from which a call is slow.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.access-log")
public record AccessLogProperties(@DefaultValue("false") boolean info, @DefaultValue("1s") Duration slow) {

}
