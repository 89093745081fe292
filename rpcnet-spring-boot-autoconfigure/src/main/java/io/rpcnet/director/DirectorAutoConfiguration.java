package io.rpcnet.director;

import java.util.List;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

import io.rpcnet.client.RpcClientAutoConfiguration;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.condition.ConditionalOnForwarding;
import io.rpcnet.internal.condition.OncePer;
import io.rpcnet.internal.connection.control.DirectorNotices;
import io.rpcnet.internal.credentials.TokenWithholding;
import io.rpcnet.internal.forward.AttachGrants;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.forward.Forwarder;
import io.rpcnet.internal.forward.ForwardingClient;
import io.rpcnet.internal.forward.OverflowSettings;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.transport.RpcServer;

/**
 * Auto-configuration of a director.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = RpcClientAutoConfiguration.class)
@ConditionalOnForwarding
@EnableConfigurationProperties({ DirectorProperties.class, NodeProperties.class })
@OncePer(RpcServer.class)
public final class DirectorAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	RouteForwarder rpcRouteForwarder(DirectorProperties properties, NodeProperties node,
			ObjectProvider<ForwardingClient> client, ObjectProvider<ClusterMembership> membership,
			AttachGrants grants) {
		List<String> contracts = new DirectorPropertiesReader(properties).forward(node);
		ClusterMembership members = DirectorPropertiesReader.requireMembership(membership.getIfAvailable());
		return new Forwarder(contracts, client.getObject(), members, grants);
	}

	@Bean
	AttachGrants rpcAttachGrants(DirectorProperties properties, Environment environment) {
		return new AttachGrants(new DirectorPropertiesReader(properties).attach(environment));
	}

	@Bean
	AttachedWorkers rpcAttachedWorkers(AttachGrants grants, ObjectProvider<ClusterMembership> membership,
			ObjectProvider<ClientRuntime> client, TokenWithholding tokens) {
		return new AttachedWorkers(grants, DirectorPropertiesReader.requireMembership(membership.getIfAvailable()),
				() -> client.getObject().sockets().get(), tokens);
	}

	@Bean
	DirectorNotices rpcDirectorNotices(AttachedWorkers workers) {
		return workers.notices();
	}

	@Bean
	TokenWithholding rpcTokenWithholding(DirectorProperties properties, ObjectProvider<ServerRuntime> server) {
		return new TokenWithholding(properties.withholdTokens(), !properties.attach().isEmpty(),
				() -> server.stream().findFirst().map(ServerRuntime::gate).orElse(null));
	}

	// Not lazy, so that an invalid value prevents startup
	@Bean
	@Lazy(false)
	OverflowSettings rpcOverflowSettings(DirectorProperties properties) {
		return new DirectorPropertiesReader(properties).overflow();
	}

}
