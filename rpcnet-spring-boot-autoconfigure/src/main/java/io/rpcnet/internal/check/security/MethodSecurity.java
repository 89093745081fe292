package io.rpcnet.internal.check.security;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.security.ExportedContract;

/**
 * Checks how Spring Security's method security treats services. Refers to its types by
 * name, because an application may not have it on the classpath.
 *
 * @param reactive whether the application has {@code @EnableReactiveMethodSecurity}
 * @param enabled whether it has method security of any kind
 * @param enforced the annotations that are known to authorize its calls
 */
public record MethodSecurity(boolean reactive, boolean enabled, List<String> enforced) {

	private static final String PACKAGE = "org.springframework.security.access.prepost.";

	private static final String PRE_AUTHORIZE = PACKAGE + "PreAuthorize";

	private static final String POST_AUTHORIZE = PACKAGE + "PostAuthorize";

	private static final String PERMIT_ALL = "jakarta.annotation.security.PermitAll";

	private static final List<String> EXPRESSIONS = List.of(PRE_AUTHORIZE, POST_AUTHORIZE, PACKAGE + "PreFilter",
			PACKAGE + "PostFilter");

	/** The annotations that authorize calls, by the bean that enforces them. */
	private static final Map<String, List<String>> INTERCEPTORS = Map.of("preAuthorizeAuthorizationMethodInterceptor",
			List.of(PRE_AUTHORIZE, POST_AUTHORIZE), "securedAuthorizationMethodInterceptor",
			List.of("org.springframework.security.access.annotation.Secured"), "jsr250AuthorizationMethodInterceptor",
			List.of("jakarta.annotation.security.RolesAllowed", PERMIT_ALL, "jakarta.annotation.security.DenyAll"));

	/** The beans of {@code @EnableReactiveMethodSecurity}. */
	private static final List<String> REACTIVE = List.of("_reactiveMethodSecurityConfiguration",
			"org.springframework.security.config.annotation.method.configuration.ReactiveMethodSecurityConfiguration");

	/** The bean of {@code @EnableGlobalMethodSecurity}, whose annotations are unknown. */
	private static final String GLOBAL = "methodSecurityInterceptor";

	/** The advisors that authorize calls. */
	private static final Set<String> AUTHORIZING = Set.of(
			"org.springframework.security.authorization.method.AuthorizationManagerBeforeMethodInterceptor",
			"org.springframework.security.authorization.method.AuthorizationManagerAfterMethodInterceptor",
			"org.springframework.security.authorization.method.AuthorizationManagerBeforeReactiveMethodInterceptor",
			"org.springframework.security.authorization.method.AuthorizationManagerAfterReactiveMethodInterceptor");

	/** Inspect an application. */
	public static MethodSecurity of(ConfigurableListableBeanFactory beans) {
		Predicate<String> hasBean = beans::containsBean;
		List<String> pointcuts = ownPointcuts(beans);
		List<String> enforced = INTERCEPTORS.entrySet()
			.stream()
			.flatMap((interceptor) -> interceptor.getValue()
				.stream()
				.filter((annotation) -> hasBean.test(interceptor.getKey())
						|| pointcuts.stream().anyMatch((text) -> text.contains(annotation))))
			.toList();
		boolean reactive = REACTIVE.stream().anyMatch(hasBean);
		return new MethodSecurity(reactive, reactive || !enforced.isEmpty() || hasBean.test(GLOBAL), enforced);
	}

	/**
	 * Describe the pointcuts of the application's own authorizing advisors. Only its text
	 * shows which annotations a pointcut selects.
	 */
	private static List<String> ownPointcuts(ConfigurableListableBeanFactory beans) {
		if (!beans.containsBean(AopConfigUtils.AUTO_PROXY_CREATOR_BEAN_NAME)) {
			return List.of();
		}
		// Every creator of proxies applies the advisors that are infrastructure
		return Stream.of(beans.getBeanNamesForType(Advisor.class, false, false))
			.filter((name) -> beans.containsBeanDefinition(name) && !beans.isCurrentlyInCreation(name)
					&& beans.getBeanDefinition(name).getRole() == BeanDefinition.ROLE_INFRASTRUCTURE)
			.map(beans::getBean)
			.filter((advisor) -> AUTHORIZING.contains(advisor.getClass().getName()))
			.map((advisor) -> ((PointcutAdvisor) advisor).getPointcut().toString())
			.toList();
	}

	/**
	 * Return the routes of methods that always fail under
	 * {@code @EnableReactiveMethodSecurity}: those with a security expression that return
	 * no {@code Publisher}. Empty where blocking methods are checked as well.
	 */
	List<String> findUncallable(List<ExportedContract> exported) {
		return !this.reactive ? List.of()
				: checked(exported).filter((method) -> !method.result().style().isReactive())
					.map(ContractMethod::route)
					.sorted()
					.toList();
	}

	/** Return the methods to which a security expression applies. */
	private static Stream<ContractMethod> checked(List<ExportedContract> exported) {
		return exported.stream()
			.flatMap(
					(each) -> each.contract().methods().stream().filter((method) -> isChecked(method, each.service())));
	}

	/** Count the methods of a contract whose calls method security authorizes. */
	long countAuthorized(ExportedContract exported) {
		return exported.contract()
			.methods()
			.stream()
			.filter((method) -> authorizes(method, exported.service()))
			.count();
	}

	// A proxy of a class cannot intercept a final method
	boolean authorizes(ContractMethod method, Class<?> service) {
		Method handler = method.handler(service);
		return !Modifier.isFinal(handler.getModifiers())
				&& this.enforced.stream().anyMatch((annotation) -> has(handler, annotation));
	}

	/** Return whether the method itself has an enforced annotation, not its class. */
	boolean hasOwnRule(ContractMethod method, Class<?> service) {
		return authorizes(method, service)
				&& this.enforced.stream().anyMatch(annotations(method.handler(service))::isPresent);
	}

	/**
	 * Return whether a method has an annotation that would reject callers, but cannot.
	 */
	boolean isIneffective(ContractMethod method, Class<?> service) {
		boolean unknown = this.enabled && this.enforced.isEmpty();
		Method handler = method.handler(service);
		return !unknown && INTERCEPTORS.values()
			.stream()
			.flatMap(List::stream)
			.filter((annotation) -> !annotation.equals(PERMIT_ALL) && has(handler, annotation))
			.anyMatch((annotation) -> !this.enforced.contains(annotation) || Modifier.isFinal(handler.getModifiers()));
	}

	// As in Spring Security, an annotation on a class does not cover inherited methods
	private static boolean has(Method handler, String annotation) {
		return annotations(handler).isPresent(annotation)
				|| annotations(handler.getDeclaringClass()).isPresent(annotation);
	}

	private static boolean isChecked(ContractMethod method, Class<?> service) {
		return Stream.of(method.handler(service), method.handler(service).getDeclaringClass(), service)
			.map(MethodSecurity::annotations)
			.anyMatch((found) -> EXPRESSIONS.stream().anyMatch(found::isPresent));
	}

	static MergedAnnotations annotations(AnnotatedElement element) {
		return MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
	}

}
