package io.rpcnet.transport;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for the RPC listener, bound to {@code rpcnet.server}.
 * <p>
 * A request above {@code max-payload-size} fails without affecting other calls.
 *
 * @param enabled Whether to start the RPC listener. Defaults to true if the application
 * has an '@RpcService' bean or sets 'rpcnet.director.forward'. A node with the 'client'
 * role never starts it.
 * @param address Host name or IP address that the RPC listener binds to. Defaults to all
 * addresses.
 * @param port Port of the RPC listener, or 0 for any free port, which is published as
 * 'local.rpcnet.server.port'. Defaults to 7945. Development mode uses a free port if 7945
 * is in use.
 * @param advertisedAddress Host name or IP address at which other nodes reach the RPC
 * listener. Defaults to 'rpcnet.server.address' if that is a specific address, otherwise
 * to a routable address of this machine.
 * @param advertisedPort Port at which other nodes reach the RPC listener. Defaults to the
 * bound port.
 * @param ssl TLS configuration of the RPC listener.
 * @param maxPayloadSize Maximum size of the data in an incoming payload, including all
 * its fragments, from 1KB to below 2GB. A larger request fails with a non-retryable
 * 'RESOURCE_EXHAUSTED'.
 * @param maxMetadataSize Maximum size of the metadata in an incoming payload or SETUP
 * frame, from 1KB to below 16MB. A call with larger metadata fails with a non-retryable
 * 'RESOURCE_EXHAUSTED', and a larger SETUP frame is rejected. Any other frame without a
 * payload, such as KEEPALIVE, closes the connection if it exceeds this size.
 * @param maxFrameSize Maximum size of an incoming frame, from 1KB up to the default. A
 * larger frame closes the connection. Do not set it below 128KB, the largest frame that
 * typed clients send.
 * @param maxConnections Maximum number of connections to the RPC listener. At the limit,
 * the oldest connection that is still in its TLS handshake is closed, or else the new
 * connection.
 * @param maxRequestsPerConnection Maximum number of in-flight requests and streams on one
 * connection. Additional calls fail with a retryable 'RESOURCE_EXHAUSTED'.
 * @param maxConcurrentRequests Maximum number of in-flight requests on all connections,
 * except streams and calls to built-in services. Additional calls fail with a retryable
 * 'RESOURCE_EXHAUSTED'. Unlimited by default.
 * @param handshakeTimeout Time that a new connection has to complete its TLS handshake.
 * @param setupTimeout Time that a new connection has to send its RSocket SETUP frame.
 * @param idleTimeout Time after which a connection without calls and keepalive frames is
 * closed. It may be closed up to 25% later.
 * @param maxConnectionAge Age at which the server asks a client to replace its
 * connection, up to 10% early. A client that does not support this request is
 * disconnected once it has no in-flight calls, or at twice this age. Unlimited by
 * default.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.server")
public record ServerProperties(@Nullable Boolean enabled, @Nullable String address, @Nullable Integer port,
		@Nullable String advertisedAddress, @Nullable Integer advertisedPort, @DefaultValue Ssl ssl,
		@DefaultValue("64MB") DataSize maxPayloadSize, @DefaultValue("64KB") DataSize maxMetadataSize,
		@DefaultValue("16777215B") DataSize maxFrameSize, @DefaultValue("10000") int maxConnections,
		@DefaultValue("10000") int maxRequestsPerConnection, @Nullable Integer maxConcurrentRequests,
		@DefaultValue("5s") Duration handshakeTimeout, @DefaultValue("5s") Duration setupTimeout,
		@DefaultValue("10m") Duration idleTimeout, @Nullable Duration maxConnectionAge) {

	/**
	 * TLS configuration of the RPC listener.
	 *
	 * @param enabled Whether the RPC listener uses TLS. Without TLS, anyone on the
	 * network can read and forge calls.
	 * @param bundle Name of the SSL bundle with this node's certificate, its private key
	 * and the trusted certificate authority (CA). By default, typed clients and gossip
	 * also use it.
	 * @param clientAuth Whether the RPC listener requires a client certificate ('need',
	 * mutual TLS), requests an optional one ('want'), or requests none ('none').
	 */
	public record Ssl(@DefaultValue("true") boolean enabled, @Nullable String bundle,
			@DefaultValue("need") ClientAuth clientAuth) {

	}

}
