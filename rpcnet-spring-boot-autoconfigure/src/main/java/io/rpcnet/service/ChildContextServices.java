package io.rpcnet.service;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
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
 * Warns about the services of a child context that callers cannot find. A node exports
 * and announces only the services of the context that has started it.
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
			warn("is not exported: it is in a child context, which has no RPC listener");
		}
		else if (inheritsMembership()) {
			warn("is not announced to the cluster: it is in a child context, and the parent context is the member");
		}
	}

	private boolean inheritsMembership() {
		return !OwnBeans.contain(ClusterMembership.class, this.child) && BeanFactoryUtils
			.beanNamesForTypeIncludingAncestors(this.child, ClusterMembership.class, true, false).length > 0;
	}

	private void warn(String problem) {
		for (String name : ServiceBeans.names(this.child.getBeanFactory())) {
			Class<?> type = this.child.getType(name, false);
			String subject = (type != null) ? ClassUtils.getUserClass(type).getName() : name;
			StartupWarnings.of(this.child)
				.run(() -> StartupWarning.HIDDEN_SERVICE.atLevel(2)
					.reportFor(subject, logger, "The service '{}' {}. Move the bean to the parent context", name,
							problem));
		}
	}

}
