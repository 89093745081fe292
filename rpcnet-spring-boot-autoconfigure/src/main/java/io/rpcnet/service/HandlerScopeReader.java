package io.rpcnet.service;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.check.migration.ExportedController;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.log.StartupWarning;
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

	private static final Logger logger = LoggerFactory.getLogger(RpcServiceAutoConfiguration.class);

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
		routes.applicationMethods().forEach(HandlerScopeReader::warnIfLazy);
		return scope;
	}

	private static void warnIfLazy(ServiceMethod handler) {
		ContractMethod method = handler.contractMethod();
		boolean coverable = handler.mayBlock() && method.result().style() == ResultStyle.PLAIN;
		if (!(coverable && handler.isScoped()) && PayloadCodecs.classesIn(Stream.ofNullable(method.resultType()))
			.anyMatch(HandlerScopeReader::isLazy)) {
			StartupWarning.LAZY_ENTITY.reportFor(method.service(), logger,
					"'{}' returns entities with lazy associations, so calls will fail unless the handler loads them. Return records, or {}",
					method.route(),
					coverable ? "set '" + PROPERTY + "' to true" : "a plain value or a List from a blocking handler");
		}
	}

	private static boolean isLazy(Class<?> type) {
		List<AnnotatedElement> members = new ArrayList<>(List.of(type.getMethods()));
		ReflectionUtils.doWithFields(type, members::add);
		return members.stream()
			.filter((member) -> !member.isAnnotationPresent(JsonIgnore.class))
			.flatMap((member) -> MergedAnnotations.from(member).stream())
			.anyMatch((annotation) -> annotation.getValue("fetch").map(String::valueOf).orElse("").equals("LAZY"));
	}

}
