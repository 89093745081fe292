package io.rpcnet.internal.check.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.context.request.WebRequestInterceptor;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.handler.MappedInterceptor;
import org.springframework.web.servlet.handler.WebRequestHandlerInterceptorAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

import io.rpcnet.internal.check.RequestMappings;
import io.rpcnet.internal.contract.ContractMethod;

/**
 * Asks Spring MVC for its interceptors, and for the resolver of each argument and the
 * handler of each result.
 *
 * @param beans the beans of the application
 */
record MvcFeatures(List<BeanOrigin> beans) {

	private static final String OPEN_IN_VIEW = "org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor";

	/** Return whether this class finds the beans of a type, if they are in use. */
	static boolean covers(Class<?> role) {
		return HandlerInterceptor.class.isAssignableFrom(role) || WebRequestInterceptor.class.isAssignableFrom(role);
	}

	/** Return whether this class finds what a method of a configurer registers. */
	static boolean covers(String method) {
		return Set.of("addInterceptors", "addArgumentResolvers", "addReturnValueHandlers").contains(method);
	}

	Stream<Difference> of(List<ExportedController> controllers) {
		Stream<Difference> interceptors = BeanOrigin.singletons(this.beans, RequestMappingHandlerMapping.class)
			.flatMap((mapping) -> interceptors(mapping, ControllerPaths.of(Stream.of(mapping), controllers)));
		Stream<Difference> signatures = BeanOrigin.singletons(this.beans, RequestMappingHandlerAdapter.class)
			.flatMap((adapter) -> controllers.stream().flatMap((controller) -> signatures(controller, adapter)));
		return Stream.concat(interceptors, signatures);
	}

	/** Return the beans without the filters that are registered for other URLs. */
	List<BeanOrigin> withoutOtherFilters(List<ExportedController> controllers) {
		ControllerPaths paths = ControllerPaths
			.of(BeanOrigin.singletons(this.beans, RequestMappingHandlerMapping.class), controllers);
		return this.beans.stream().filter((bean) -> !paths.areOutside(bean, this.beans)).toList();
	}

	private boolean hasOpenInView() {
		return this.beans.stream().anyMatch((bean) -> bean.is(OPEN_IN_VIEW));
	}

	private Stream<Difference> interceptors(RequestMappingHandlerMapping mapping, ControllerPaths paths) {
		if (paths.patterns().isEmpty()) {
			return Stream.empty();
		}
		List<HandlerInterceptor> interceptors = Stream.ofNullable(mapping.getAdaptedInterceptors())
			.flatMap(Stream::of)
			.filter((each) -> !(each instanceof MappedInterceptor mapped && paths.areOutside(mapped)))
			.map((each) -> (each instanceof MappedInterceptor mapped) ? mapped.getInterceptor() : each)
			.filter((each) -> !HarmlessExtensions.contain(each.getClass()))
			.collect(Collectors.toCollection(ArrayList::new));
		// An adapter hides what it wraps, but one of them belongs to open-in-view
		if (hasOpenInView()) {
			interceptors.stream()
				.filter(WebRequestHandlerInterceptorAdapter.class::isInstance)
				.findFirst()
				.ifPresent(interceptors::remove);
		}
		return Difference.keysOf(interceptors.stream())
			.map((name) -> Difference.lost(Difference.APPLICATION, name, "the handler interceptor " + name,
					Replacement.FILTER));
	}

	private static Stream<Difference> signatures(ExportedController controller, RequestMappingHandlerAdapter adapter) {
		List<Difference> found = new ArrayList<>();
		for (ContractMethod method : controller.contract().methods()) {
			HandlerMethod handler = new HandlerMethod(controller.bean(), method.handler(controller.type()));
			if (!RequestMappings.isMapped(handler.getMethod())) {
				continue;
			}
			for (ContractMethod.Parameter value : method.values()) {
				MethodParameter parameter = handler.getMethodParameters()[value.position()];
				String name = parameter.getParameter().getName();
				custom(adapter.getArgumentResolvers(), (each) -> each.supportsParameter(parameter))
					.map((resolver) -> Difference.lost(controller.scope(), method.name() + "." + name,
							"%s, which resolves the parameter '%s' of '%s',".formatted(resolver, name, method.name()),
							Replacement.ARGUMENT))
					.ifPresent(found::add);
			}
			custom(adapter.getReturnValueHandlers(), (each) -> each.supportsReturnType(handler.getReturnType()))
				.map((name) -> Difference.lost(Difference.APPLICATION, name, "the return value handler " + name,
						Replacement.RESULT))
				.ifPresent(found::add);
		}
		return found.stream();
	}

	/** Name the candidate that Spring MVC selects, unless it is harmless. */
	private static <T> Optional<String> custom(@Nullable List<T> candidates, Predicate<T> supports) {
		if (candidates == null) {
			return Optional.empty();
		}
		return candidates.stream()
			.filter(supports)
			.findFirst()
			.filter((selected) -> !HarmlessExtensions.contain(selected.getClass()))
			.map(Difference::keyOf);
	}

}
