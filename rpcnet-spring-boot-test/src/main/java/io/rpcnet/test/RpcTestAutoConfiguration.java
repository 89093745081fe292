package io.rpcnet.test;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.cluster.metadata.NodeDescriber;
import io.rpcnet.internal.cluster.metadata.NodeMetadataContributor;

/**
 * Auto-configuration that replaces the network, cluster membership and authentication
 * with in-memory implementations for tests.
 *
 * @since 0.1.0
 */
@AutoConfiguration(beforeName = { "io.rpcnet.transport.TransportAutoConfiguration",
		"io.rpcnet.cluster.ClusterAutoConfiguration", "io.rpcnet.security.CallGateAutoConfiguration" })
@EnableConfigurationProperties(NodeProperties.class)
public final class RpcTestAutoConfiguration {

	@Bean
	InMemoryLoops rpcEventLoops() {
		return new InMemoryLoops();
	}

	@Bean
	LoneMembership clusterMembership(NodeProperties node, Environment environment,
			ObjectProvider<NodeMetadataContributor> contributors) {
		return new LoneMembership(NodeDescriber.describe(node, environment),
				() -> contributors.orderedStream().toList());
	}

	@Bean
	TestGate rpcCallGate() {
		return new TestGate();
	}

	@Bean
	static UnreadBundles rpcUnreadBundles() {
		return new UnreadBundles();
	}

}
