package io.rpcnet.client;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.balancer.strategy.Balancing;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.ContractSettingsReader;
import io.rpcnet.internal.cluster.AttachedSettingsReader;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.internal.wire.CallerIntroduction;
import io.rpcnet.transport.ServerProperties;

/**
 * Reads the properties that apply to all connections of typed clients, and rejects
 * invalid values.
 *
 * @param properties the properties under {@code rpcnet.client}
 */
record ClientPropertiesReader(RpcClientProperties properties) {

	private static final Logger logger = LoggerFactory.getLogger(RpcClientAutoConfiguration.class);

	private static final String DIRECTORS = "rpcnet.client.directors";

	private static final Duration LONGEST_SLOW_START = Duration.ofDays(1);

	boolean isEncrypted(ServerProperties server) {
		Boolean enabled = this.properties.ssl().enabled();
		return (enabled != null) ? enabled : server.ssl().enabled();
	}

	/**
	 * Return the TLS context of the client's SSL bundle.
	 * @param side the subject of error messages
	 * @param discovers whether it connects to addresses from gossip or a registry
	 */
	TlsContext tls(String side, TlsContexts contexts, boolean discovers) {
		return contexts.getForClient(side, "rpcnet.client.ssl", this.properties.ssl().bundle(),
				this.properties.ssl().peerIdentities(), discovers);
	}

	/**
	 * Create a connection factory with the configured keepalive and limits.
	 * @param tls the TLS context, or null for plain text
	 * @param introduction returns how this node introduces itself on a new connection
	 */
	RpcConnectionFactory connectionFactory(ClientSettings settings, Supplier<EventLoops> loops,
			@Nullable TlsContext tls, Supplier<CallerIntroduction> introduction) {
		int maxPayload = PropertyChecks.bytes(this.properties.maxPayloadSize(), "rpcnet.client.max-payload-size",
				Integer.MAX_VALUE);
		return new RpcConnectionFactory(loops, () -> tls, settings.dataMimeType(),
				PropertyChecks.positive(this.properties.keepaliveInterval(), "rpcnet.client.keepalive-interval"),
				PropertyChecks.positive(this.properties.keepaliveMaxLifetime(), "rpcnet.client.keepalive-max-lifetime"),
				RpcConnectionFactory.clientLimits(maxPayload), introduction);
	}

	Balancing balancing(NodeProperties node) {
		RpcClientProperties.LoadBalancing balancing = this.properties.loadBalancing();
		PropertyChecks.require(
				!balancing.slowStart().isNegative() && balancing.slowStart().compareTo(LONGEST_SLOW_START) <= 0,
				"rpcnet.client.load-balancing.slow-start", balancing.slowStart(),
				"It must be from 0, which disables slow start, to 24h.");
		if (balancing.preferZone() && node.zone() == null) {
			StartupWarning.INEFFECTIVE_PROPERTY.reportFor("rpcnet.client.load-balancing.prefer-zone", logger,
					"'rpcnet.client.load-balancing.prefer-zone' has no effect: also set 'rpcnet.node.zone'.");
		}
		return Balancing.of(balancing.strategy(), balancing.slowStart(), balancing.preferZone() ? node.zone() : null);
	}

	/**
	 * Return the directors that all calls go to, or none if calls go directly to nodes.
	 */
	List<HostAndPort> directors(NodeProperties node) {
		// An attached worker can reach only its directors
		List<HostAndPort> addresses = this.properties.directors().isEmpty() ? AttachedSettingsReader.directors(node)
				: ContractSettingsReader.addresses(this.properties.directors(), DIRECTORS);
		PropertyChecks.require(
				addresses.isEmpty() || this.properties.discovery() == RpcClientProperties.Discovery.GOSSIP,
				"rpcnet.client.discovery", this.properties.discovery(),
				"It has no effect if '%s' is set: remove one of the two.".formatted(DIRECTORS));
		return addresses;
	}

}
