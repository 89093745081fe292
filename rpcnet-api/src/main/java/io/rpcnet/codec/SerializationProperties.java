package io.rpcnet.codec;

import java.time.ZoneId;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for CBOR and JSON payloads, bound to
 * {@code rpcnet.serialization}.
 *
 * @param applyModulesAndViews Whether to apply the application's Jackson module beans,
 * '@JacksonComponent' and '@JacksonMixin' classes, and '@JsonView' on handlers. If they
 * hide or mask a value over HTTP, the application fails to start until this is set.
 * @param maxPageSize Size above which the server rejects a Spring Data 'Pageable', as
 * well as an unpaged one. Defaults to a configured
 * 'spring.data.web.pageable.max-page-size'. Otherwise, only calls over HTTP are limited,
 * to 2000.
 * @param timeZone Time zone of '@JsonFormat' patterns that name none, on 'Date',
 * 'Calendar' and 'Instant' properties. Set it on both sides at once. Defaults to
 * 'spring.jackson.time-zone' for patterns without a time of day, and otherwise to UTC.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.serialization")
public record SerializationProperties(@Nullable Boolean applyModulesAndViews, @Nullable Integer maxPageSize,
		@Nullable ZoneId timeZone) {

}
