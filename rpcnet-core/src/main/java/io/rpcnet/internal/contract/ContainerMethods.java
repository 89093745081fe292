package io.rpcnet.internal.contract;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;

/**
 * Finds the public methods of a service class that the container calls, which are not for
 * remote callers. Only a class without a contract needs this: an interface lists what
 * callers may call.
 */
final class ContainerMethods {

	/** The container calls the methods of interfaces from these packages. */
	private static final List<String> PACKAGES = List.of("org.springframework.beans.", "org.springframework.context.",
			"org.springframework.boot.", "io.micrometer.");

	/** The container calls, or injects into, methods with these annotations. */
	private static final Set<String> ANNOTATIONS = Set.of("jakarta.annotation.PostConstruct",
			"jakarta.annotation.PreDestroy", "jakarta.annotation.Resource", "jakarta.inject.Inject",
			Autowired.class.getName(), Value.class.getName(), Bean.class.getName(), EventListener.class.getName(),
			Scheduled.class.getName(), Schedules.class.getName(),
			"org.springframework.amqp.rabbit.annotation.RabbitHandler",
			"org.springframework.kafka.annotation.KafkaHandler");

	/** The annotations of message listeners are annotated with this one. */
	private static final String MESSAGE = "org.springframework.messaging.handler.annotation.MessageMapping";

	private static final String BOUND = "org.springframework.boot.context.properties.ConfigurationProperties";

	private static final String INTEGRATION = "org.springframework.integration.annotation.";

	private ContainerMethods() {
	}

	/**
	 * Return whether the container calls a public method of a type.
	 */
	static boolean isCallback(Method method, Class<?> type) {
		return !type.isInterface()
				&& (isOfContainerInterface(method, type) || isAnnotated(method) || isBoundSetter(method, type));
	}

	// By name and parameter count: in a generic interface, the parameter types differ
	private static boolean isOfContainerInterface(Method method, Class<?> type) {
		return ClassUtils.getAllInterfacesForClassAsSet(type)
			.stream()
			.filter((candidate) -> AutoCloseable.class.isAssignableFrom(candidate)
					|| PACKAGES.stream().anyMatch(candidate.getName()::startsWith))
			.flatMap((candidate) -> Arrays.stream(candidate.getMethods()))
			.anyMatch((declared) -> declared.getName().equals(method.getName())
					&& declared.getParameterCount() == method.getParameterCount());
	}

	// By name, as most of these annotations belong to optional libraries
	private static boolean isAnnotated(Method method) {
		return MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
			.stream()
			.anyMatch(ContainerMethods::isForContainer);
	}

	private static boolean isForContainer(MergedAnnotation<Annotation> annotation) {
		String type = annotation.getType().getName();
		// Directly on a method, MESSAGE marks an endpoint for remote callers
		return ANNOTATIONS.contains(type) || type.startsWith(INTEGRATION)
				|| (type.equals(MESSAGE) && annotation.getDistance() > 0);
	}

	private static boolean isBoundSetter(Method method, Class<?> type) {
		return method.getName().matches("set\\P{Ll}.*") && method.getParameterCount() == 1
				&& MergedAnnotations.from(type, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).isPresent(BOUND);
	}

}
