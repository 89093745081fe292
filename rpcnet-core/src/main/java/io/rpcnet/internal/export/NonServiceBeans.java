package io.rpcnet.internal.export;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

import io.rpcnet.RpcNonBlocking;
import io.rpcnet.internal.contract.NonBlockingMethods;

/**
 * Rejects {@link RpcNonBlocking} on beans that are not services, such as a bean to which
 * a service delegates.
 */
public final class NonServiceBeans {

	private NonServiceBeans() {
	}

	/**
	 * Check all beans but the services, without creating any.
	 * @throws FailureAnalyzedException if one has an annotation that no service shares
	 */
	public static void check(ConfigurableListableBeanFactory beans, List<ServiceBean> services) {
		for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
			for (AnnotatedElement place : annotated(name, beans)) {
				if (services.stream().noneMatch((service) -> has(service, place))) {
					throw new FailureAnalyzedException(
							"@RpcNonBlocking on %s has no effect, because the bean '%s' is not a service."
								.formatted(NonBlockingMethods.describe(place), name),
							"Add @RpcService to the bean, move the annotation to the service that calls it, or remove it.");
				}
			}
		}
	}

	private static List<AnnotatedElement> annotated(String name, ConfigurableListableBeanFactory beans) {
		// Listing the methods of these beans would load classes that are never used
		if (beans.containsBeanDefinition(name) && FactoryMethodServices.isOfLibrary(beans, name)) {
			return List.of();
		}
		Class<?> type = beans.getType(name, false);
		Method factory = ServiceBeans.factory(name, beans);
		try {
			return NonBlockingMethods.annotatedIn(type, factory);
		}
		catch (IllegalStateException ex) {
			// The methods of a lazy bean may refer to classes that are absent
			return List.of();
		}
	}

	private static boolean has(ServiceBean service, AnnotatedElement place) {
		return NonBlockingMethods.annotatedIn(service.type().get(), service.factory()).contains(place);
	}

}
