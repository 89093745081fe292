package io.rpcnet.internal.check.service;

import java.util.ArrayList;
import java.util.List;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.export.ServiceBeans;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.transport.RpcServer;

/**
 * Warns about the services in a context hierarchy that callers cannot find. A node
 * exports and announces only the services of the context that has started it.
 *
 * @param child a context with a parent
 */
public record ChildContextServices(ConfigurableApplicationContext child) {

	/** Find the services, once the child has been refreshed. */
	public List<Finding> find() {
		if (!ServiceChecks.allowServices(this.child.getEnvironment())) {
			return List.of();
		}
		if (!OwnBeans.contain(RpcServer.class, this.child)) {
			return find(this.child, "is not exported: it is in a child context, which has no RPC listener", "parent");
		}
		List<Finding> findings = new ArrayList<>();
		if (OwnBeans.isInherited(ClusterMembership.class, this.child)) {
			findings.addAll(find(this.child,
					"is not announced to the cluster: it is in a child context, and the parent context is the member",
					"parent"));
		}
		for (ApplicationContext parent = this.child.getParent(); parent != null; parent = parent.getParent()) {
			if (parent instanceof ConfigurableApplicationContext owner && !OwnBeans.contain(RpcServer.class, owner)) {
				findings.addAll(find(owner,
						"is not exported: it is in a parent context, and a child context has the RPC listener",
						"child"));
			}
		}
		return findings;
	}

	private List<Finding> find(ConfigurableApplicationContext owner, String problem, String destination) {
		List<Finding> findings = new ArrayList<>();
		for (String name : ServiceBeans.names(owner.getBeanFactory())) {
			// Both contexts may scan the same package
			if (owner != this.child && this.child.containsLocalBean(name)) {
				continue;
			}
			Class<?> type = owner.getType(name, false);
			String subject = (type != null) ? ClassUtils.getUserClass(type).getName() : name;
			findings.add(Finding.warning(StartupWarning.HIDDEN_SERVICE, subject,
					"The service '%s' %s. Move the bean to the %s context".formatted(name, problem, destination)));
		}
		return findings;
	}

}
