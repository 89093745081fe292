package io.rpcnet.internal.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.OwnBeans;

/**
 * What a {@link StartupCheck} may read of one application context.
 */
public final class ApplicationView {

	private final ConfigurableApplicationContext context;

	public ApplicationView(ConfigurableApplicationContext context) {
		this.context = context;

	}

	/** Return the routes of this context, or null if it has no RPC server. */
	public @Nullable RouteTable routes() {
		return OwnBeans.contain(RouteTable.class, this.context) ? this.context.getBean(RouteTable.class) : null;
	}

	/** Return the services of this context. */
	public List<RouteTable.Service> services() {
		RouteTable routes = routes();
		return (routes != null) ? routes.services() : List.of();
	}

	/** Return the findings of several checks. */
	public List<Finding> findings(Collection<? extends StartupCheck> checks) {
		List<Finding> findings = new ArrayList<>();
		for (StartupCheck check : checks) {
			findings.addAll(check.check(this));
		}
		return findings;
	}

	/** Return the contracts that this context exports, without the built-in ones. */
	public List<Contract> contracts() {
		RouteTable routes = routes();
		return (routes != null) ? routes.contracts() : List.of();
	}

	/** Return the beans and their definitions, which a check must not change. */
	public ConfigurableListableBeanFactory beans() {
		return this.context.getBeanFactory();
	}

	/** Return whether this is a servlet or reactive web application. */
	public boolean isWeb() {
		// The session scope avoids the optional classes of Spring MVC
		return this.context instanceof ReactiveWebApplicationContext || beans().getRegisteredScope("session") != null;
	}

	public Environment environment() {
		return this.context.getEnvironment();
	}

}
