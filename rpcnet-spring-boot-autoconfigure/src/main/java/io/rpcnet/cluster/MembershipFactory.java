package io.rpcnet.cluster;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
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
 * @param application provides TLS, the RPC listener and the other sources of members
 */
record MembershipFactory(ClusterProperties cluster, ConfigurableApplicationContext application) {

	private static final String ENGINE_LOGGER = "io.scalecube";

	ScaleCubeMembership create(NodeProperties node, ObjectProvider<NodeMetadataContributor> contributors) {
		this.application.getBeanProvider(LoggingSystem.class).ifAvailable(MembershipFactory::quietEngine);
		ConfigurableEnvironment environment = this.application.getEnvironment();
		boolean alone = TestRun.isUnawareOf("rpcnet.cluster.seeds", environment);
		MembershipSettings settings = settings(DevelopmentMode.isEnabled(environment));
		return new ScaleCubeMembership(alone ? settings.alone() : settings, NodeDescriber.describe(node, environment),
				() -> contributors.orderedStream().toList(),
				(port) -> LocalPorts.publish(environment, "local.rpcnet.cluster.port", port),
				this.application::publishEvent);
	}

	private MembershipSettings settings(boolean development) {
		// With ahead-of-time processing, the bean exists if the build had the property
		DevNodes neighbours = development ? this.application.getBeanProvider(DevNodes.class).getIfAvailable() : null;
		ClusterProperties.Ssl ssl = this.cluster.ssl();
		TlsContext tls = ssl.enabled()
				? this.application.getBean(TlsContexts.class)
					.getForMember("The gossip listener", "rpcnet.cluster.ssl", ssl.bundle(), ssl.peerIdentities())
				: null;
		return MembershipSettingsReader.read(this.cluster, this.application.getEnvironment(), tls,
				development || isPureCaller(),
				this.application.getBeanProvider(EarlierMembers.class).getIfAvailable(() -> List::of),
				(neighbours != null) ? neighbours.inNamespace(this.cluster.namespace(), this::rpcAddress) : null);
	}

	// A call during startup makes this node join before its listener exists
	private @Nullable String rpcAddress() {
		RpcServer server = new OwnListener(this.application.getBeanFactory()).isYetToStart() ? null
				: this.application.getBeanProvider(RpcServer.class).getIfAvailable();
		return (server != null) ? server.advertisedAddress() : null;
	}

	// Other members learn the port of a caller when it joins
	private boolean isPureCaller() {
		return !this.cluster.seeds().isEmpty() && this.cluster.advertisedPort() == null
				&& this.application.getBeanNamesForType(RpcServer.class, true, false).length == 0;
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
