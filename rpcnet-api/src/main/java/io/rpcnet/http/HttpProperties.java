package io.rpcnet.http;

import java.time.Duration;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for calls over HTTP, bound to {@code rpcnet.http}.
 *
 * @param contracts Names of the contracts that the application's web server offers as
 * JSON over HTTP. In a name, '*' matches any characters. A director also offers the
 * matching contracts that it forwards. Built-in contracts are never offered. Empty by
 * default, which turns HTTP calls off.
 * @param anonymous Names of the offered contracts that may be called without
 * authentication. In a name, '*' matches any characters. The access rules of their
 * methods still apply.
 * @param path Path under which the contracts are offered. It must begin with '/' and must
 * not be the root path.
 * @param readTimeout Time in which the next 16KB of a request body, or its end, must
 * arrive. A slower request is rejected with the status 408. Must be greater than zero.
 * @param heartbeatInterval Interval between the comments that keep an event stream open
 * through proxies and reveal a disconnected client. Must be greater than zero.
 * @param openapi Configuration of the OpenAPI document.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.http")
public record HttpProperties(@DefaultValue List<String> contracts, @DefaultValue List<String> anonymous,
		@DefaultValue("/rpc") String path, @DefaultValue("5s") Duration readTimeout,
		@DefaultValue("10s") Duration heartbeatInterval, @DefaultValue OpenApi openapi) {

	/**
	 * Create an instance, copying the lists.
	 */
	public HttpProperties {
		contracts = List.copyOf(contracts);
		anonymous = List.copyOf(anonymous);
	}

	/**
	 * Configuration of the OpenAPI document.
	 *
	 * @param anonymous Whether the OpenAPI document can be read without authentication.
	 */
	public record OpenApi(@DefaultValue("false") boolean anonymous) {

	}

}
