package io.rpcnet.internal.check.service;

import java.util.ArrayList;
import java.util.List;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.forward.AttachedWorkers;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.transport.RpcServer;

/**
 * Warns if the node of a child context uses parts of a parent context. The child does not
 * replace them, because its clients may rely on the parent's tokens and fallbacks.
 */
final class ChildNodeCheck implements StartupCheck {

	@Override
	public List<Finding> check(ApplicationView application) {
		ConfigurableListableBeanFactory child = application.beans();
		if (!OwnBeans.contain(RpcServer.class, child) && !OwnBeans.contain(ClusterMembership.class, child)) {
			return List.of();
		}
		List<Finding> findings = new ArrayList<>();
		if (inherits(child, RpcClientFactory.class, "io.rpcnet.client.RpcClientAutoConfiguration")) {
			findings.add(finding("rpcnet.client", "RpcClientFactory",
					"its typed clients ignore the cluster and the properties of the child"));
		}
		if (inherits(child, RpcCertificates.class, "io.rpcnet.transport.TransportAutoConfiguration")) {
			findings.add(finding("rpcnet.certificates", "RpcCertificates",
					"operators cannot reload its certificates or see their updates"));
		}
		if (OwnBeans.contain(AttachedWorkers.class, child) && OwnBeans.isInherited(ClusterMembership.class, child)) {
			findings.add(finding("rpcnet.director", "ClusterMembership",
					"this director is not announced, and attaches workers to the node of the parent"));
		}
		return findings;
	}

	// Without the auto-configuration, the application has declared the bean to share it
	private static boolean inherits(ConfigurableListableBeanFactory child, Class<?> part, String autoConfiguration) {
		BeanFactory parent = child.getParentBeanFactory();
		return parent != null && parent.containsBean(autoConfiguration) && OwnBeans.isInherited(part, child);
	}

	private static Finding finding(String properties, String part, String consequence) {
		return Finding.warning(StartupWarning.INEFFECTIVE_PROPERTY, properties,
				"The node of this child context uses the %s of a parent context, so %s. Run the node in the parent, or remove @EnableAutoConfiguration from the parent"
					.formatted(part, consequence));
	}

}
