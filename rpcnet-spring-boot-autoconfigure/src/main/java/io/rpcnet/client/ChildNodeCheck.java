package io.rpcnet.client;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.transport.RpcServer;
import io.rpcnet.transport.TransportAutoConfiguration;

/**
 * Warns if the node of a child context uses parts of a parent context. The child does not
 * replace them, because its clients may rely on the parent's tokens and fallbacks.
 *
 * @param child the beans of a context with a parent
 */
record ChildNodeCheck(ConfigurableListableBeanFactory child) {

	private static final Logger logger = LoggerFactory.getLogger(RpcClientAutoConfiguration.class);

	void check() {
		StartupWarnings warnings = StartupWarnings.of(this.child.getBeanProvider(StartupWarnings.class));
		if (OwnBeans.contain(RpcServer.class, this.child) || OwnBeans.contain(ClusterMembership.class, this.child)) {
			warnings.run(this::checkParts);
		}
	}

	private void checkParts() {
		if (inherits(RpcClientFactory.class, RpcClientAutoConfiguration.class)) {
			warn("rpcnet.client", "RpcClientFactory",
					"its typed clients ignore the cluster and the properties of the child");
		}
		if (inherits(RpcCertificates.class, TransportAutoConfiguration.class)) {
			warn("rpcnet.certificates", "RpcCertificates",
					"operators cannot reload its certificates or see their updates");
		}
		if (OwnBeans.contain(AttachedWorkers.class, this.child)
				&& OwnBeans.isInherited(ClusterMembership.class, this.child)) {
			warn("rpcnet.director", "ClusterMembership",
					"this director is not announced, and attaches workers to the node of the parent");
		}
	}

	// Without the auto-configuration, the application has declared the bean to share it
	private boolean inherits(Class<?> part, Class<?> autoConfiguration) {
		BeanFactory parent = this.child.getParentBeanFactory();
		return parent != null && parent.containsBean(autoConfiguration.getName())
				&& OwnBeans.isInherited(part, this.child);
	}

	private static void warn(String properties, String part, String consequence) {
		StartupWarning.INEFFECTIVE_PROPERTY.reportFor(properties, logger,
				"The node of this child context uses the {} of a parent context, so {}. "
						+ "Run the node in the parent, or remove @EnableAutoConfiguration from the parent",
				part, consequence);
	}

}
