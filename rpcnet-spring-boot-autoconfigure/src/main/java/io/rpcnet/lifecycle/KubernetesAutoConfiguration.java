package io.rpcnet.lifecycle;

import java.util.List;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWebApplication;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.cluster.ClusterAutoConfiguration;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.condition.ConditionalOnRpcNode;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.transport.RpcServer;
import io.rpcnet.transport.TransportAutoConfiguration;

/**
 * Auto-configuration of a warning for a node on Kubernetes that has no web server. Its
 * HTTP probes fail, so the pod never becomes ready.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = { TransportAutoConfiguration.class, ClusterAutoConfiguration.class })
@ConditionalOnNotWebApplication
@ConditionalOnRpcNode
@Conditional(KubernetesAutoConfiguration.OnPossibleKubernetes.class)
public final class KubernetesAutoConfiguration {

	@Bean
	StartupCheck rpcMissingWebServerWarning(ApplicationContext context) {
		return (application) -> {
			boolean node = OwnBeans.contain(RpcServer.class, context)
					|| OwnBeans.contain(ClusterMembership.class, context);
			if (node && CloudPlatform.KUBERNETES.isActive(context.getEnvironment())) {
				return List.of(Finding.warning(StartupWarning.MISSING_WEB_SERVER, "",
						"This node runs on Kubernetes without a web server, so HTTP probes fail and Prometheus "
								+ "cannot scrape it. Add org.springframework.boot:spring-boot-starter-webflux or "
								+ "spring-boot-starter-webmvc to its dependencies, and do not set "
								+ "'spring.main.web-application-type' to 'none'"));
			}
			return List.of();
		};
	}

	/**
	 * An image that is built ahead of time evaluates its conditions outside of
	 * Kubernetes.
	 */
	static final class OnPossibleKubernetes implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)
					|| CloudPlatform.KUBERNETES.isActive(context.getEnvironment());
		}

	}

}
