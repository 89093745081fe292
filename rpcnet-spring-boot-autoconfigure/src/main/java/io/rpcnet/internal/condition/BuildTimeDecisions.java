package io.rpcnet.internal.condition;

import java.util.Objects;

import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.cluster.AttachedSettingsReader;
import io.rpcnet.internal.cluster.ScaleCubeMembership;
import io.rpcnet.internal.export.ServiceSearch;
import io.rpcnet.internal.forward.AttachGrants;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.BoundProperties;

/**
 * Prevents the startup of an application that was processed ahead of time for another
 * role. Its conditions were evaluated at build time, so the properties would be ignored.
 *
 * @param environment the properties at startup
 */
public record BuildTimeDecisions(Environment environment) implements BeanFactoryPostProcessor {

	private static final String LISTENER = "an RPC listener";

	private static final String MEMBERSHIP = "cluster membership";

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (AotDetector.useGeneratedArtifacts()) {
			checkForwarding(beans);
			checkListener(beans);
			checkMembership(beans);
		}
	}

	private void checkForwarding(ConfigurableListableBeanFactory beans) {
		boolean built = OnRpcNodeCondition.has(AttachGrants.class, beans);
		if (built != OnForwardingCondition.isMatch(this.environment)) {
			throw mismatch(built, "forwarding",
					"'%s' is %s".formatted(OnForwardingCondition.FORWARD, built ? "not set" : "set"));
		}
	}

	private void checkListener(ConfigurableListableBeanFactory beans) {
		boolean built = OnRpcNodeCondition.has(RouteTable.class, beans);
		boolean client = "client".equalsIgnoreCase(this.environment.getProperty("rpcnet.node.role"));
		Boolean enabled = this.environment.getProperty("rpcnet.server.enabled", Boolean.class);
		if (built && (client || Boolean.FALSE.equals(enabled))) {
			throw mismatch(true, LISTENER,
					client ? "'rpcnet.node.role' is 'client'" : "'rpcnet.server.enabled' is false");
		}
		if (!built && !client && ((enabled != null) ? enabled : ServiceSearch.in(beans).hasService())) {
			throw mismatch(false, LISTENER, (enabled != null) ? "'rpcnet.server.enabled' is true"
					: "it has a service, 'rpcnet.node.role' is not 'client', and 'rpcnet.server.enabled' is not false");
		}
	}

	private void checkMembership(ConfigurableListableBeanFactory beans) {
		Boolean enabled = this.environment.getProperty("rpcnet.cluster.enabled", Boolean.class);
		if (Boolean.FALSE.equals(enabled) && OnRpcNodeCondition.has(ScaleCubeMembership.class, beans)) {
			throw mismatch(true, MEMBERSHIP, "'rpcnet.cluster.enabled' is false");
		}
		boolean seeded = !BoundProperties.list("rpcnet.cluster.seeds", this.environment).isEmpty();
		if (Objects.requireNonNullElse(enabled, seeded) && !OnRpcNodeCondition.has(ClusterMembership.class, beans)
				&& BoundProperties.list(AttachedSettingsReader.KEY, this.environment).isEmpty()) {
			throw mismatch(false, MEMBERSHIP,
					(enabled != null) ? "'rpcnet.cluster.enabled' is true" : "'rpcnet.cluster.seeds' is set");
		}
	}

	private static FailureAnalyzedException mismatch(boolean built, String feature, String reason) {
		return new FailureAnalyzedException(
				"This application was processed ahead of time %s %s, but now %s.".formatted(built ? "with" : "without",
						feature, reason),
				"Configure 'process-aot' in the same way, or start the application without 'spring.aot.enabled'.");
	}

}
