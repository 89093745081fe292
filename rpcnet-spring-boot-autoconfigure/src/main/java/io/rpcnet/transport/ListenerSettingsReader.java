package io.rpcnet.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;

import io.rsocket.frame.FrameLengthCodec;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.cluster.AttachedSettingsReader;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.AttachedRpcServer;
import io.rpcnet.internal.connection.Attachments;
import io.rpcnet.internal.connection.ListenerLimits;
import io.rpcnet.internal.connection.ListenerSettings;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.net.AdvertisedAddress;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.settings.DevelopmentMode;
import io.rpcnet.internal.settings.LocalPorts;
import io.rpcnet.internal.settings.OneMachine;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.tls.HostNameVerification;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.tls.TlsContexts;

/**
 * Reads the properties under {@code rpcnet.server}, and rejects invalid values.
 */
final class ListenerSettingsReader {

	private static final int DEFAULT_PORT = 7945;

	/** About 100 years, which still fits into a long as nanoseconds. */
	private static final Duration ENDLESS = Duration.ofDays(36_500);

	private static final String PREFIX = "rpcnet.server.";

	private static final int LONGEST_FRAME = FrameLengthCodec.FRAME_LENGTH_MASK;

	private ListenerSettingsReader() {
	}

	/**
	 * Read the settings of the listener.
	 * @param attachments accepts attached workers, or null unless this node is a director
	 */
	static ListenerSettings read(ServerProperties properties, ConfigurableEnvironment environment, EventLoops loops,
			TlsContexts tlsContexts, @Nullable Attachments attachments) {
		int port = (properties.port() != null) ? port(properties.port(), "port", 0) : DEFAULT_PORT;
		Integer advertised = (properties.advertisedPort() != null)
				? Integer.valueOf(port(properties.advertisedPort(), "advertised-port", 1)) : null;
		boolean anyPort = properties.port() == null && DevelopmentMode.isEnabled(environment);
		return new ListenerSettings(new InetSocketAddress(address(properties.address()), port), anyPort,
				host(properties.advertisedAddress(), environment), advertised, tls(properties, loops, tlsContexts),
				limits(properties), (bound) -> LocalPorts.publish(environment, "local.rpcnet.server.port", bound),
				attachments);
	}

	/** Read the settings of an attached worker, which connects instead of listening. */
	static AttachedRpcServer.Settings readAttached(ServerProperties properties, NodeProperties node,
			Environment environment, EventLoops loops, TlsContexts tlsContexts) {
		AttachedSettingsReader.check(environment);
		return new AttachedRpcServer.Settings(loops, AttachedSettingsReader.directors(node),
				loops.areInMemory() ? null : AttachedSettingsReader.tls(environment, tlsContexts),
				HostNameVerification.of(environment).isEnabled(), limits(properties), PayloadCodecs.CBOR);
	}

	private static @Nullable TlsContext tls(ServerProperties properties, EventLoops loops, TlsContexts tlsContexts) {
		return (properties.ssl().enabled() && !loops.areInMemory()) ? tlsContexts.get("The RPC listener",
				"rpcnet.server.ssl", properties.ssl().bundle(), toNetty(properties.ssl().clientAuth())) : null;
	}

	private static io.netty.handler.ssl.ClientAuth toNetty(ClientAuth clientAuth) {
		return switch (clientAuth) {
			case NONE -> io.netty.handler.ssl.ClientAuth.NONE;
			case WANT -> io.netty.handler.ssl.ClientAuth.OPTIONAL;
			case NEED -> io.netty.handler.ssl.ClientAuth.REQUIRE;
		};
	}

	private static @Nullable InetAddress address(@Nullable String address) {
		try {
			return (address != null) ? InetAddress.getByName(address) : null;
		}
		catch (UnknownHostException ex) {
			throw new InvalidConfigurationPropertyValueException("rpcnet.server.address", address,
					"It must be an IP address of this machine, or a name that resolves to one.");
		}
	}

	private static @Nullable String host(@Nullable String host, Environment environment) {
		PropertyChecks.require(host == null || AdvertisedAddress.isHost(host), PREFIX + "advertised-address", host,
				"Expected a host name or an IP address, without a port.");
		return (host != null) ? host : OneMachine.host("rpcnet.server", environment);
	}

	private static int port(int port, String key, int lowest) {
		PropertyChecks.require(port >= lowest && port <= 65535, PREFIX + key, port,
				"It must be from %d to 65535.".formatted(lowest));
		return port;
	}

	private static ListenerLimits limits(ServerProperties properties) {
		if (properties.maxConcurrentRequests() != null) {
			PropertyChecks.positive(properties.maxConcurrentRequests(), PREFIX + "max-concurrent-requests");
		}
		FrameLimits frames = new FrameLimits(
				PropertyChecks.bytes(properties.maxFrameSize(), PREFIX + "max-frame-size", LONGEST_FRAME),
				PropertyChecks.bytes(properties.maxPayloadSize(), PREFIX + "max-payload-size", Integer.MAX_VALUE),
				PropertyChecks.bytes(properties.maxMetadataSize(), PREFIX + "max-metadata-size", LONGEST_FRAME),
				PropertyChecks.positive(properties.maxRequestsPerConnection(), PREFIX + "max-requests-per-connection"),
				FrameLimits.SERVER);
		return new ListenerLimits(frames,
				PropertyChecks.positive(properties.maxConnections(), PREFIX + "max-connections"),
				positive(properties.handshakeTimeout(), "handshake-timeout"),
				positive(properties.setupTimeout(), "setup-timeout"),
				positive(properties.idleTimeout(), "idle-timeout"), (properties.maxConnectionAge() != null)
						? positive(properties.maxConnectionAge(), "max-connection-age") : null);
	}

	private static Duration positive(Duration duration, String key) {
		return (PropertyChecks.positive(duration, PREFIX + key).compareTo(ENDLESS) < 0) ? duration : ENDLESS;
	}

}
