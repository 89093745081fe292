package io.rpcnet.internal.check;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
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

	private final @Nullable RouteTable routes;

	public ApplicationView(ConfigurableApplicationContext context) {
		this.context = context;
		this.routes = OwnBeans.contain(RouteTable.class, context) ? context.getBean(RouteTable.class) : null;
	}

	/** Return the routes of this context, or null if it has no RPC server. */
	public @Nullable RouteTable routes() {
		return this.routes;
	}

	/** Return the contracts that this context exports, without the built-in ones. */
	public List<Contract> contracts() {
		return (this.routes != null) ? this.routes.contracts() : List.of();
	}

	/** Return the beans and their definitions, which a check must not change. */
	public ConfigurableListableBeanFactory beans() {
		return this.context.getBeanFactory();
	}

	public Environment environment() {
		return this.context.getEnvironment();
	}

}
