package io.rpcnet.codec;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for CBOR and JSON payloads, bound to
 * {@code rpcnet.serialization}.
 *
 * @param applyModulesAndViews Whether to apply the application's Jackson module beans,
 * '@JacksonComponent' and '@JacksonMixin' classes, and '@JsonView' on the methods of
 * services. Defaults to false, with a warning about each field that they hide over HTTP.
 * @param maxPageSize Maximum size of a Spring Data 'Pageable' that a handler receives. A
 * larger or unpaged request is reduced to this size. Must be at least 1. Defaults to the
 * limit of controllers: 'spring.data.web.pageable.max-page-size', or 2000.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.serialization")
public record SerializationProperties(@Nullable Boolean applyModulesAndViews, @Nullable Integer maxPageSize) {

}
