package io.rpcnet.service;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.condition.OnRpcServerCondition;
import io.rpcnet.internal.export.ServiceBeans;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.transport.RpcServer;

/**
 * Warns about the services in a context hierarchy that callers cannot find. A node
 * exports and announces only the services of the context that has started it.
 *
 * @param child a context with a parent
 */
record ChildContextServices(ConfigurableApplicationContext child) {

	private static final Logger logger = LoggerFactory.getLogger(HiddenServicesAutoConfiguration.class);

	void check() {
		ConditionOutcome configured = OnRpcServerCondition.byProperties(this.child.getEnvironment());
		if (configured != null && !configured.isMatch()) {
			return;
		}
		if (!OwnBeans.contain(RpcServer.class, this.child)) {
			warn(this.child, "is not exported: it is in a child context, which has no RPC listener", "parent");
			return;
		}
		if (OwnBeans.isInherited(ClusterMembership.class, this.child)) {
			warn(this.child,
					"is not announced to the cluster: it is in a child context, and the parent context is the member",
					"parent");
		}
		for (ApplicationContext parent = this.child.getParent(); parent != null; parent = parent.getParent()) {
			if (parent instanceof ConfigurableApplicationContext owner && !OwnBeans.contain(RpcServer.class, owner)) {
				warn(owner, "is not exported: it is in a parent context, and a child context has the RPC listener",
						"child");
			}
		}
	}

	private void warn(ConfigurableApplicationContext owner, String problem, String destination) {
		StartupWarnings warnings = StartupWarnings.of(this.child.getBeanProvider(StartupWarnings.class));
		for (String name : ServiceBeans.names(owner.getBeanFactory())) {
			// Both contexts may scan the same package
			if (owner != this.child && this.child.containsLocalBean(name)) {
				continue;
			}
			Class<?> type = owner.getType(name, false);
			String subject = (type != null) ? ClassUtils.getUserClass(type).getName() : name;
			warnings.run(() -> StartupWarning.HIDDEN_SERVICE.reportFor(subject, logger,
					"The service '{}' {}. Move the bean to the {} context", name, problem, destination));
		}
	}

}
