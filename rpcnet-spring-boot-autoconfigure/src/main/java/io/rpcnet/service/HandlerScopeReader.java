package io.rpcnet.service;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

import io.rpcnet.internal.check.migration.ExportedController;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.server.HandlerScope;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.server.route.ServiceMethod;

/**
 * Reads {@code rpcnet.server.handlers.open-entity-manager}. Without it, controllers
 * follow open-in-view.
 *
 * @param openInView whether controllers have an open entity manager over HTTP
 * @param entityManager creates the scope, or returns null without a unique factory
 */
record HandlerScopeReader(boolean openInView, Supplier<@Nullable HandlerScope> entityManager) {

	private static final String PROPERTY = "rpcnet.server.handlers.open-entity-manager";

	/**
	 * Enable the scope for the blocking handlers that need it.
	 * @return the scope, or null if no handler has it
	 */
	@Nullable HandlerScope read(HandlerProperties properties, RouteTable routes) {
		Boolean open = properties.openEntityManager();
		if (!((open != null) ? open : this.openInView)) {
			return null;
		}
		List<Contract> contracts = (open != null) ? routes.contracts()
				: ExportedController.allOf(routes).stream().map(ExportedController::contract).toList();
		HandlerScope scope = this.entityManager.get();
		if (scope == null && (open != null || !contracts.isEmpty())) {
			throw new InvalidConfigurationPropertyValueException(PROPERTY, open,
					"An open EntityManager for RPC calls needs a single or primary EntityManagerFactory bean, "
							+ "as from spring-boot-starter-data-jpa. Declare one, or set the property to false.");
		}
		contracts.stream().flatMap(routes::methods).forEach(ServiceMethod::enableScope);

		return scope;
	}

}
