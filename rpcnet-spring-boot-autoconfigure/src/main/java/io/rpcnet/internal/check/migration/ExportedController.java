package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Controller;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * A contract whose service is also a controller.
 *
 * @param contract the contract
 * @param bean the service, which may be a proxy
 * @param type the class behind all proxies
 */
public record ExportedController(Contract contract, Object bean, Class<?> type) {

	/** Return the exported contracts that controllers implement. */
	public static List<ExportedController> allOf(RouteTable routes) {
		return routes.contracts()
			.stream()
			.map((contract) -> new ExportedController(contract, routes.service(contract), routes.serviceType(contract)))
			.filter((service) -> AnnotatedElementUtils.hasAnnotation(service.type(), Controller.class))
			.toList();
	}

	String scope() {
		return this.contract.name();
	}

	Stream<Method> handlers() {
		return this.contract.methods().stream().map((method) -> method.handler(this.type));
	}

}
