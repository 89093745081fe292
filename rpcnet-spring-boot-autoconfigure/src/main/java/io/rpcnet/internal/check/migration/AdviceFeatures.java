package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.PatternMatchUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.method.HandlerTypePredicate;

import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.service.RpcExceptionMapper;

/**
 * Finds each role of the {@link ControllerAdvice} beans that apply to exported
 * controllers, and the same roles in the controllers themselves.
 *
 * @param beans the beans of the application
 * @param controllers the exported controllers
 */
record AdviceFeatures(List<BeanOrigin> beans, List<ExportedController> controllers) {

	Stream<Difference> find() {
		return Stream.concat(this.beans.stream().flatMap(this::advice), this.controllers.stream().flatMap(this::local));
	}

	/** Return whether a type is one of the interfaces that only advice implements. */
	static boolean isBodyAdvice(Class<?> type) {
		return PatternMatchUtils.simpleMatch("org.springframework.web.servlet.mvc.method.annotation.*BodyAdvice",
				type.getName());
	}

	// ControllerAdviceBean.findAnnotatedBeans would create lazy beans to sort them
	private Stream<Difference> advice(BeanOrigin bean) {
		ControllerAdvice advice = AnnotatedElementUtils.findMergedAnnotation(bean.type(), ControllerAdvice.class);
		if (advice == null || HarmlessExtensions.contain(bean)) {
			return Stream.empty();
		}
		return scopes(advice).flatMap((scope) -> roles(bean.type()).map((role) -> describe(scope, bean.name(), role)));
	}

	private Stream<String> scopes(ControllerAdvice advice) {
		HandlerTypePredicate selectors = HandlerTypePredicate.builder()
			.basePackage(advice.basePackages())
			.basePackageClass(advice.basePackageClasses())
			.assignableType(advice.assignableTypes())
			.annotation(advice.annotations())
			.build();
		List<String> advised = this.controllers.stream()
			.filter((controller) -> selectors.test(controller.type()))
			.map(ExportedController::scope)
			.toList();
		return (advised.size() == this.controllers.size()) ? Stream.of(Difference.APPLICATION) : advised.stream();
	}

	// ControllerFeatures reports binders, and exception handlers unless there is a mapper
	private Stream<Difference> local(ExportedController controller) {
		boolean mapped = this.beans.stream().anyMatch((bean) -> bean.is(RpcExceptionMapper.class));
		return roles(controller.type())
			.filter((role) -> role == ModelAttribute.class || (mapped && role == ExceptionHandler.class))
			.map((role) -> describe(controller.scope(), controller.type().getSimpleName(), role));
	}

	private static Stream<Class<?>> roles(Class<?> type) {
		List<Method> methods = List.of(ReflectionUtils.getUniqueDeclaredMethods(type));
		return Stream.concat(Supertypes.all(type).filter(AdviceFeatures::isBodyAdvice),
				Stream.of(ExceptionHandler.class, InitBinder.class, ModelAttribute.class)
					.filter((role) -> methods.stream()
						.anyMatch((method) -> AnnotatedElementUtils.hasAnnotation(method, role))));
	}

	private static Difference describe(String scope, String owner, Class<?> role) {
		String name = role.getSimpleName();
		return Difference.lost(scope, owner + "." + name,
				(role.isAnnotation() ? "@%s in '%s'" : "%s '%s'").formatted(name, owner),
				Replacement.find(name).orElse(Replacement.SERVER_INTERCEPTOR));
	}

}
