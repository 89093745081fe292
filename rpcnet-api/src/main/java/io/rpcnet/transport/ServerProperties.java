package io.rpcnet.transport;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the RPC listener, read from {@code rpcnet.server}.
 *
 * @param enabled Whether to start the RPC listener. By default it starts if the
 * application has an RPC service. It never starts for the role 'client'.
 * @param address Host name or IP address to listen on. All addresses when unset.
 * @param port Port to listen on, 7945 when unset. 0 takes any free port, and
 * 'local.rpcnet.server.port' in the environment says which.
 * @param advertisedAddress Host to which other nodes connect. By default the bound
 * address, or a routable address of this machine if all addresses are bound.
 * @param advertisedPort Port to which other nodes connect. The bound port when unset.
 * @param ssl TLS of the listener.
 * @param maxPayloadSize Largest accepted payload, whole or in fragments. A larger one
 * fails its call.
 * @param maxMetadataSize Largest accepted metadata of a payload or of SETUP, up to
 * 16777215B.
 * @param maxFrameSize Largest accepted frame, up to 16777215B. A larger one closes the
 * connection. Typed clients send frames of up to 128KB.
 * @param maxConnections Maximum number of open connections. At the limit, a new
 * connection replaces the oldest one without a completed TLS handshake, or is closed if
 * there is none.
 * @param maxRequestsPerConnection Maximum number of open requests and streams of one
 * connection. More are refused.
 * @param maxConcurrentRequests Maximum number of requests handled at the same time, not
 * counting streams. More are refused at once, so that the client can try another node. No
 * limit when unset.
 * @param handshakeTimeout Time limit of a TLS handshake.
 * @param setupTimeout Time limit for a new connection to send its SETUP frame.
 * @param idleTimeout Time without calls and keepalive after which a connection is closed.
 * @param maxConnectionAge Age at which the client is asked to replace a connection, less
 * up to a tenth. A client that cannot be asked is disconnected when it has no open calls,
 * at the latest at twice the age. No limit when unset.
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
	 * Create the settings.
	 */
	@ConstructorBinding
	public ServerProperties {
	}

	/**
	 * Create the settings of a listener without a maximum connection age.
	 * @param enabled as above
	 * @param address as above
	 * @param port as above
	 * @param advertisedAddress as above
	 * @param advertisedPort as above
	 * @param ssl as above
	 * @param maxPayloadSize as above
	 * @param maxMetadataSize as above
	 * @param maxFrameSize as above
	 * @param maxConnections as above
	 * @param maxRequestsPerConnection as above
	 * @param maxConcurrentRequests as above
	 * @param handshakeTimeout as above
	 * @param setupTimeout as above
	 * @param idleTimeout as above
	 */
	public ServerProperties(@Nullable Boolean enabled, @Nullable String address, @Nullable Integer port,
			@Nullable String advertisedAddress, @Nullable Integer advertisedPort, Ssl ssl, DataSize maxPayloadSize,
			DataSize maxMetadataSize, DataSize maxFrameSize, int maxConnections, int maxRequestsPerConnection,
			@Nullable Integer maxConcurrentRequests, Duration handshakeTimeout, Duration setupTimeout,
			Duration idleTimeout) {
		this(enabled, address, port, advertisedAddress, advertisedPort, ssl, maxPayloadSize, maxMetadataSize,
				maxFrameSize, maxConnections, maxRequestsPerConnection, maxConcurrentRequests, handshakeTimeout,
				setupTimeout, idleTimeout, null);
	}

	/**
	 * TLS of the listener.
	 *
	 * @param enabled Whether the listener uses TLS. Without it, anyone on the network can
	 * read and forge calls.
	 * @param bundle Name of the SSL bundle with the certificate, its key and the trusted
	 * authority.
	 * @param clientAuth Whether clients must present a certificate.
	 */
	public record Ssl(@DefaultValue("true") boolean enabled, @Nullable String bundle,
			@DefaultValue("need") ClientAuth clientAuth) {

	}

}
