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
import org.springframework.util.unit.DataSize;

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
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.tls.TlsContexts;

/**
 * Reads the properties under {@code rpcnet.server}, and rejects invalid values.
 */
final class ListenerSettingsReader {

	private static final int DEFAULT_PORT = 7945;

	/** About 100 years, which still fits into a long as nanoseconds. */
	private static final Duration ENDLESS = Duration.ofDays(36_500);

	private static final DataSize SMALLEST_PAYLOAD = DataSize.ofBytes(1024);

	private static final DataSize LARGEST_PAYLOAD = DataSize.ofBytes(Integer.MAX_VALUE);

	private static final DataSize SMALLEST_FRAME = DataSize.ofBytes(1024);

	private static final DataSize LONGEST_FRAME = DataSize.ofBytes(FrameLengthCodec.FRAME_LENGTH_MASK);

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
				AttachedSettingsReader.verifiesHostNames(environment), limits(properties), PayloadCodecs.CBOR);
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
		require(host == null || AdvertisedAddress.isHost(host), "advertised-address", host,
				"Expected a host name or an IP address, without a port.");
		return (host != null) ? host : OneMachine.host("rpcnet.server", environment);
	}

	private static int port(int port, String key, int lowest) {
		require(port >= lowest && port <= 65535, key, port, "It must be from %d to 65535.".formatted(lowest));
		return port;
	}

	private static ListenerLimits limits(ServerProperties properties) {
		if (properties.maxConcurrentRequests() != null) {
			atLeastOne(properties.maxConcurrentRequests(), "max-concurrent-requests");
		}
		FrameLimits frames = new FrameLimits(
				size(properties.maxFrameSize(), "max-frame-size", SMALLEST_FRAME, LONGEST_FRAME),
				size(properties.maxPayloadSize(), "max-payload-size", SMALLEST_PAYLOAD, LARGEST_PAYLOAD),
				size(properties.maxMetadataSize(), "max-metadata-size", SMALLEST_PAYLOAD, LONGEST_FRAME),
				atLeastOne(properties.maxRequestsPerConnection(), "max-requests-per-connection"), FrameLimits.SERVER);
		return new ListenerLimits(frames, atLeastOne(properties.maxConnections(), "max-connections"),
				positive(properties.handshakeTimeout(), "handshake-timeout"),
				positive(properties.setupTimeout(), "setup-timeout"),
				positive(properties.idleTimeout(), "idle-timeout"), (properties.maxConnectionAge() != null)
						? positive(properties.maxConnectionAge(), "max-connection-age") : null);
	}

	private static int size(DataSize size, String key, DataSize smallest, DataSize largest) {
		require(size.compareTo(smallest) >= 0 && size.compareTo(largest) <= 0, key, size,
				"It must be from %s to %s.".formatted(smallest, largest));
		return (int) size.toBytes();
	}

	private static int atLeastOne(int number, String key) {
		require(number >= 1, key, number, "It must be at least 1.");
		return number;
	}

	private static Duration positive(Duration duration, String key) {
		require(duration.compareTo(Duration.ZERO) > 0, key, duration, "It must be longer than zero.");
		return (duration.compareTo(ENDLESS) < 0) ? duration : ENDLESS;
	}

	private static void require(boolean valid, String key, @Nullable Object value, String reason) {
		if (!valid) {
			throw new InvalidConfigurationPropertyValueException("rpcnet.server." + key, value, reason);
		}
	}

}
