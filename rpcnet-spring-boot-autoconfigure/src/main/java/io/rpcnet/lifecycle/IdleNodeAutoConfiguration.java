package io.rpcnet.lifecycle;

import java.util.List;
import java.util.Locale;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.transport.RpcServer;
import io.rpcnet.transport.TransportAutoConfiguration;

/**
 * Auto-configuration of a warning for a node whose role requires services, but that has
 * none. Without a web server nothing keeps such an application running, and it would exit
 * without an error.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = TransportAutoConfiguration.class)
@ConditionalOnNotWebApplication
@ConditionalOnProperty("rpcnet.node.role")
@ConditionalOnBooleanProperty(name = "rpcnet.server.enabled", matchIfMissing = true)
@ConditionalOnMissingBean(RpcServer.class)
@EnableConfigurationProperties(NodeProperties.class)
public final class IdleNodeAutoConfiguration {

	@Bean
	StartupCheck rpcIdleNodeWarning(NodeProperties node) {
		return (application) -> {
			NodeRole role = node.role();
			if (role == NodeRole.WORKER || role == NodeRole.PEER) {
				return List.of(Finding.warning(StartupWarning.INEFFECTIVE_PROPERTY, "rpcnet.node.role",
						("'rpcnet.node.role' is '%s', but no bean has @RpcService, so this node has no "
								+ "services to call. Without a web server, the application also exits after "
								+ "startup. Check that the package of the service is scanned, or set the role to "
								+ "'client' if the application only calls other nodes")
							.formatted(role.name().toLowerCase(Locale.ROOT))));
			}
			return List.of();
		};
	}

}
