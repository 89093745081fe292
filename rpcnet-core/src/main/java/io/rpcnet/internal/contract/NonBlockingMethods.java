package io.rpcnet.internal.contract;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.RpcNonBlocking;

/**
 * Finds the methods of a service to which {@link RpcNonBlocking} applies, and rejects
 * annotations that would have no effect.
 *
 * @param service the class of the service
 * @param methods the methods of all its contracts
 */
public record NonBlockingMethods(Class<?> service, List<ContractMethod> methods) {

	/**
	 * Return the methods that run on an event loop only because of the annotation.
	 * @param service the class of the service, not of a proxy
	 * @param factory the {@code @Bean} method that creates the service, or null
	 * @param contracts all contracts of the service
	 * @throws FailureAnalyzedException if an annotation has no effect, or is wrong
	 */
	public static Set<ContractMethod> find(Class<?> service, @Nullable Method factory, List<Contract> contracts) {
		requireNoneOnInterfaces(service);
		List<AnnotatedElement> places = annotatedIn(service, factory);
		if (places.isEmpty()) {
			return Set.of();
		}
		NonBlockingMethods methods = new NonBlockingMethods(service,
				contracts.stream().flatMap((contract) -> contract.methods().stream()).toList());
		return places.stream()
			.flatMap((place) -> methods.affectedBy(place, place.equals(factory)).stream())
			.collect(Collectors.toSet());
	}

	static void requireNoneOnInterfaces(Class<?> type) {
		for (Class<?> implemented : ClassUtils.getAllInterfacesForClassAsSet(type)) {
			List<AnnotatedElement> places = annotatedIn(implemented, null);
			if (!places.isEmpty()) {
				throw new FailureAnalyzedException(
						"@RpcNonBlocking on %s has no effect, because it describes an implementation, not an interface."
							.formatted(describe(places.get(0))),
						"Move the annotation to the class of the service, or to its method.");
			}
			Arrays.stream(implemented.getInterfaces()).forEach(NonBlockingMethods::requireNoneOnInterfaces);
		}
	}

	/**
	 * Return the annotated classes and methods among a type and its superclasses, except
	 * for {@code @Bean} methods, whose annotation belongs to the bean that they create.
	 * @param factory the {@code @Bean} method that creates the type, which is also
	 * checked, or null
	 */
	public static List<AnnotatedElement> annotatedIn(@Nullable Class<?> type, @Nullable Method factory) {
		List<AnnotatedElement> places = new ArrayList<>();
		for (Class<?> each = type; each != null; each = each.getSuperclass()) {
			if (!Contract.isOfFramework(each)) {
				places.add(each);
				for (Method method : ReflectionUtils.getDeclaredMethods(each)) {
					if (!method.isSynthetic() && method.getDeclaringClass() == each) {
						places.add(method);
					}
				}
			}
		}
		places.removeIf((place) -> !isAnnotated(place) || MergedAnnotations.from(place).isPresent(Bean.class));
		if (factory != null && isAnnotated(factory)) {
			places.add(factory);
		}
		return places;
	}

	/** Return whether a class or method itself has the annotation. */
	private static boolean isAnnotated(AnnotatedElement place) {
		return MergedAnnotations.from(place).isPresent(RpcNonBlocking.class);
	}

	/** Return the name of a class or method, for messages. */
	public static String describe(AnnotatedElement place) {
		return (place instanceof Method method) ? ClassUtils.getQualifiedMethodName(method)
				: ((Class<?>) place).getName();
	}

	private List<ContractMethod> affectedBy(AnnotatedElement place, boolean isFactory) {
		List<ContractMethod> exported = isFactory ? this.methods : exportedOf(place);
		if (exported.isEmpty()) {
			throw new FailureAnalyzedException(
					"@RpcNonBlocking on %s has no effect, because it applies to no exported method of %s."
						.formatted(describe(place), this.service.getName()),
					"Move the annotation to the method that implements the contract or to its class, or remove it.");
		}
		List<ContractMethod> plain = exported.stream()
			.filter((method) -> !method.result().style().isReactive())
			.toList();
		if (plain.isEmpty()) {
			throw new FailureAnalyzedException(
					"@RpcNonBlocking on %s has no effect, because reactive and suspending methods always run on an event loop."
						.formatted(describe(place)),
					"Remove the annotation.");
		}
		List<ContractMethod> affected = plain.stream()
			.filter((method) -> isFactory || isImplementedBy(place, method.handler(this.service)))
			.toList();
		affected.forEach((method) -> new BlockingDeclarations(method, this.service, describe(place)).requireNone());
		return affected;
	}

	// Includes overridden methods, because other services
	// may inherit their implementation
	private List<ContractMethod> exportedOf(AnnotatedElement place) {
		Set<Method> implemented = ((place instanceof Method method) ? Stream.of(method)
				: Arrays.stream(((Class<?>) place).getMethods()))
			.filter((method) -> !Modifier.isAbstract(method.getModifiers()))
			.map((method) -> AopUtils.getMostSpecificMethod(method, this.service))
			.collect(Collectors.toSet());
		return this.methods.stream().filter((method) -> implemented.contains(method.handler(this.service))).toList();
	}

	private static boolean isImplementedBy(AnnotatedElement place, Method handler) {
		return (place instanceof Class<?> type) ? handler.getDeclaringClass().isAssignableFrom(type)
				: place.equals(handler);
	}

}
