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

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.migration.ExportedController;
import io.rpcnet.internal.server.HandlerScope;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Reads {@code rpcnet.server.handlers.open-entity-manager}.
 *
 * @param openInView whether controllers have an open entity manager
 * @param entityManager creates the scope, or returns null without a unique factory
 */
record HandlerScopeReader(boolean openInView, Supplier<@Nullable HandlerScope> entityManager) {

	private static final Logger logger = LoggerFactory.getLogger(RpcServiceAutoConfiguration.class);

	private static final String PROPERTY = "rpcnet.server.handlers.open-entity-manager";

	private static final String ENTITY = "jakarta.persistence.Entity";

	/** Return the scope of blocking handlers, or null if they have none. */
	@Nullable HandlerScope read(HandlerProperties properties, RouteTable routes) {
		Boolean open = properties.openEntityManager();
		List<ContractMethod> methods = routes.contracts()
			.stream()
			.flatMap((contract) -> contract.methods().stream())
			.toList();
		if (open == null && this.openInView) {
			warnAboutOpenInView(routes, methods);
		}
		if (open == null || !open) {
			return null;
		}
		HandlerScope scope = this.entityManager.get();
		if (scope == null) {
			throw new InvalidConfigurationPropertyValueException(PROPERTY, true,
					"It needs a single or primary EntityManagerFactory bean, as from spring-boot-starter-data-jpa.");
		}
		methods.forEach(HandlerScopeReader::warnIfLate);
		return scope;
	}

	private static void warnIfLate(ContractMethod method) {
		if (method.result().style() != ResultStyle.PLAIN
				&& PayloadCodecs.classesIn(Stream.ofNullable(method.resultType()))
					.anyMatch(HandlerScopeReader::isLazy)) {
			StartupWarning.LAZY_ENTITY.reportFor(method.service(), logger,
					"'{}' returns entities with lazy associations, but '{}' does not cover streams and asynchronous results. "
							+ "Calls will fail unless the handler loads the associations. Return a plain value or a List, or records",
					method.route(), PROPERTY);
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

	private static void warnAboutOpenInView(RouteTable routes, List<ContractMethod> methods) {
		List<String> entities = PayloadCodecs
			.classesIn(methods.stream().flatMap((method) -> method.payloadTypes().stream()))
			.filter((type) -> MergedAnnotations.from(type).isPresent(ENTITY))
			.map(Class::getName)
			.distinct()
			.sorted()
			.toList();
		String advice = "Outside a transaction, handlers cannot load lazy associations, and their changes to entities are lost. "
				+ "Set '" + PROPERTY + "' to true for the behavior of controllers, or to false to remove this warning";
		if (!entities.isEmpty()) {
			StartupWarning.LAZY_ENTITY.report(logger,
					"RPC contracts use the entities {}, but open-in-view applies only to controllers. {}", entities,
					advice);
		}
		else if (!ExportedController.allOf(routes).isEmpty()) {
			StartupWarning.LAZY_ENTITY.report(logger,
					"Controllers handle RPC calls, but open-in-view applies only to their HTTP requests. {}", advice);
		}
	}

}
