package io.rpcnet.cluster;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.env.ConfigurableEnvironment;

import io.rpcnet.internal.cluster.EarlierMembers;
import io.rpcnet.internal.cluster.MembershipSettings;
import io.rpcnet.internal.cluster.MembershipSettingsReader;
import io.rpcnet.internal.cluster.ScaleCubeMembership;
import io.rpcnet.internal.cluster.metadata.NodeDescriber;
import io.rpcnet.internal.cluster.metadata.NodeMetadataContributor;
import io.rpcnet.internal.dev.DevNodes;
import io.rpcnet.internal.injection.OwnListener;
import io.rpcnet.internal.settings.DevelopmentMode;
import io.rpcnet.internal.settings.LocalPorts;
import io.rpcnet.internal.settings.TestRun;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.transport.RpcServer;

/**
 * Creates the membership of this node. Development mode and tests change how it finds
 * other members.
 *
 * @param cluster the properties under {@code rpcnet.cluster}
 * @param environment the environment of the application
 * @param tlsContexts provides TLS
 * @param earlier the members of a snapshot, missing unless one is configured
 * @param devNodes the other nodes on this machine, missing outside of development mode
 * @param server the RPC listener, missing in a node that only makes calls
 * @param listener shows the state of the RPC listener without creating it
 */
record MembershipFactory(ClusterProperties cluster, ConfigurableEnvironment environment,
		ObjectProvider<TlsContexts> tlsContexts, ObjectProvider<EarlierMembers> earlier,
		ObjectProvider<DevNodes> devNodes, ObjectProvider<RpcServer> server, OwnListener listener) {

	private static final String ENGINE_LOGGER = "io.scalecube";

	ScaleCubeMembership create(NodeProperties node, ObjectProvider<NodeMetadataContributor> contributors,
			ObjectProvider<LoggingSystem> logging, ApplicationEventPublisher events) {
		logging.ifAvailable(MembershipFactory::quietEngine);
		boolean alone = TestRun.isUnawareOf("rpcnet.cluster.seeds", this.environment);
		MembershipSettings settings = settings(DevelopmentMode.isEnabled(this.environment));
		return new ScaleCubeMembership(alone ? settings.alone() : settings,
				NodeDescriber.describe(node, this.environment), () -> contributors.orderedStream().toList(),
				(port) -> LocalPorts.publish(this.environment, "local.rpcnet.cluster.port", port),
				events::publishEvent);
	}

	private MembershipSettings settings(boolean development) {
		// With ahead-of-time processing, the bean exists if the build had the property
		DevNodes neighbours = development ? this.devNodes.getIfAvailable() : null;
		ClusterProperties.Ssl ssl = this.cluster.ssl();
		TlsContext tls = ssl.enabled()
				? this.tlsContexts.getObject()
					.getForMember("The gossip listener", "rpcnet.cluster.ssl", ssl.bundle(), ssl.peerIdentities())
				: null;
		return MembershipSettingsReader.read(this.cluster, this.environment, tls, development || isPureCaller(),
				this.earlier.getIfAvailable(() -> List::of),
				(neighbours != null) ? neighbours.inNamespace(this.cluster.namespace(), this::rpcAddress) : null);
	}

	// A call during startup makes this node join before its listener exists
	private @Nullable String rpcAddress() {
		RpcServer server = this.listener.isYetToStart() ? null : this.server.getIfAvailable();
		return (server != null) ? server.advertisedAddress() : null;
	}

	// Other members learn the port of a caller when it joins
	private boolean isPureCaller() {
		return !this.cluster.seeds().isEmpty() && this.cluster.advertisedPort() == null && !this.listener.exists();
	}

	// RpcNet logs joining and leaving nodes itself. At WARN, the engine logs each new
	// member whose metadata it cannot fetch
	private static void quietEngine(LoggingSystem loggingSystem) {
		LoggerConfiguration engine = loggingSystem.getLoggerConfiguration(ENGINE_LOGGER);
		if (engine == null || engine.getConfiguredLevel() == null) {
			loggingSystem.setLogLevel(ENGINE_LOGGER, LogLevel.ERROR);
		}
	}

}
