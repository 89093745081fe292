package io.rpcnet.internal.injection;

import java.util.List;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.internal.connection.AbstractRpcServer;
import io.rpcnet.transport.RpcServer;

/**
 * Tells code that runs during startup whether the application's RPC listener has started.
 * It never creates the bean, which depends on all services. Thread-safe.
 */
public final class OwnListener {

	private final ConfigurableListableBeanFactory beans;

	private final List<String> names;

	public OwnListener(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
		this.names = List.of(beans.getBeanNamesForType(RpcServer.class, true, false));
	}

	/** Return whether the application has a listener, without that of an ancestor. */
	public boolean exists() {
		return !this.names.isEmpty();
	}

	/** Return whether the application has a listener that has never started. */
	public boolean isYetToStart() {
		return this.names.stream()
			.anyMatch((name) -> !this.beans.containsSingleton(name)
					|| (this.beans.getSingleton(name) instanceof AbstractRpcServer<?> server && !server.hasStarted()));
	}

}
