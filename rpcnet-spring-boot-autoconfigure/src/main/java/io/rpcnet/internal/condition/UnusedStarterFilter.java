package io.rpcnet.internal.condition;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Keeps Spring from reading the auto-configurations of a node if no {@code rpcnet}
 * property is set. A node needs at least the property for its TLS bundle. Its beans are
 * not known yet, so {@link PostponedImports} makes the final decision.
 */
final class UnusedStarterFilter implements AutoConfigurationImportFilter, BeanFactoryAware, EnvironmentAware {

	/** Those that define no bean without a property, a listener or membership. */
	static final Set<String> OF_NODES = Set.of("io.rpcnet.audit.AuditTrailAutoConfiguration",
			"io.rpcnet.client.RegionsAutoConfiguration", "io.rpcnet.cloud.MemberDiscoveryAutoConfiguration",
			"io.rpcnet.cloud.NodeDiscoveryAutoConfiguration", "io.rpcnet.cloud.SecurityRefreshAutoConfiguration",
			"io.rpcnet.cluster.ClusterAutoConfiguration", "io.rpcnet.cluster.ClusterHealthAutoConfiguration",
			"io.rpcnet.cluster.ClusterMetricsAutoConfiguration", "io.rpcnet.dev.DevAutoConfiguration",
			"io.rpcnet.dev.DevHealthAutoConfiguration", "io.rpcnet.director.DirectorAutoConfiguration",
			"io.rpcnet.http.RpcHttpAutoConfiguration", "io.rpcnet.lifecycle.IdleNodeAutoConfiguration",
			"io.rpcnet.lifecycle.KubernetesAutoConfiguration", "io.rpcnet.lifecycle.LifecycleAutoConfiguration",
			"io.rpcnet.observability.RpcClockAutoConfiguration", "io.rpcnet.observability.RpcEndpointAutoConfiguration",
			"io.rpcnet.security.AccessRulesAutoConfiguration", "io.rpcnet.security.CallGateAutoConfiguration",
			"io.rpcnet.service.RpcReadinessAutoConfiguration", "io.rpcnet.service.RpcServiceAutoConfiguration",
			"io.rpcnet.settings.SettingsAutoConfiguration", "io.rpcnet.snapshot.SnapshotAutoConfiguration",
			"io.rpcnet.transport.TransportHealthAutoConfiguration");

	private @Nullable BeanFactory beans;

	private @Nullable Environment environment;

	@Override
	public void setBeanFactory(BeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public void setEnvironment(Environment environment) {
		this.environment = environment;
	}

	@Override
	public boolean[] match(@Nullable String[] candidates, AutoConfigurationMetadata metadata) {
		// Excluded candidates are absent, and those that other filters rejected are null
		List<String> remaining = Arrays.stream(candidates).filter(Objects::nonNull).toList();
		boolean postponed = this.environment != null && !OnSettingsCondition.isMatch(this.environment)
				&& remaining.stream().allMatch(UnusedStarterFilter::isKnown)
				&& this.beans instanceof BeanDefinitionRegistry registry
				&& PostponedImports.register(remaining.stream().filter(OF_NODES::contains).toList(), registry);
		boolean[] matches = new boolean[candidates.length];
		for (int i = 0; i < matches.length; i++) {
			String candidate = candidates[i];
			matches[i] = !postponed || candidate == null || !OF_NODES.contains(candidate);
		}
		return matches;
	}

	// Any other auto-configuration may expect to come after those of a node
	private static boolean isKnown(String candidate) {
		return candidate.startsWith("org.springframework.") || candidate.startsWith("io.rpcnet.");
	}

}
