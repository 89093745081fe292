package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.convert.converter.Converter;
import org.springframework.util.ClassUtils;
import org.springframework.util.PatternMatchUtils;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.method.HandlerMethod;

import io.rpcnet.internal.check.RequestMappings;

/**
 * Finds the beans, configurers and mappings that affect requests to controllers, in
 * Spring MVC and WebFlux.
 *
 * @param beans the beans of the application
 * @param controllers the exported controllers
 */
record WebFeatures(List<BeanOrigin> beans, List<ExportedController> controllers) {

	private static final String[] INTERFACES = { "jakarta.servlet.*", "org.springframework.web.*",
			"org.springframework.http.*", "org.springframework.format.*",
			"org.springframework.core.convert.converter.*", "org.springframework.boot.web.servlet.*",
			"org.springframework.boot.webmvc.*", "org.springframework.boot.webflux.*",
			"org.springframework.boot.http.*" };

	/** The types within these packages that serve outgoing requests. */
	private static final String[] CLIENTS = { "org.springframework.*.client.*", "org.springframework.web.service.*",
			"org.springframework.boot.http.converter.autoconfigure.ClientHttpMessageConvertersCustomizer" };

	private static final Set<String> BASE_CLASSES = Set.of(
			"org.springframework.web.servlet.config.annotation.WebMvcConfigurationSupport",
			"org.springframework.web.reactive.config.WebFluxConfigurationSupport");

	/** The types that can add a valve or a similar filter to the web server. */
	private static final Set<String> SERVER_PARTS = Set.of("org.springframework.boot.web.server.WebServerFactory",
			"org.springframework.boot.web.server.WebServerFactoryCustomizer",
			"org.springframework.boot.tomcat.TomcatContextCustomizer");

	static final String MVC_CONFIGURER = "org.springframework.web.servlet.config.annotation.WebMvcConfigurer";

	static final String FLUX_CONFIGURER = "org.springframework.web.reactive.config.WebFluxConfigurer";

	private static final Set<String> CONFIGURERS = Set.of(MVC_CONFIGURER, FLUX_CONFIGURER);

	private static final Set<String> HARMLESS_METHODS = Set.of("addCorsMappings", "configurePathMatch",
			"configurePathMatching", "addViewControllers", "configureViewResolvers", "addResourceHandlers",
			"configureDefaultServletHandling");

	private static final List<String> MVC_PARTS = List.of(
			"org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping",
			"org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter");

	Stream<Difference> find() {
		// With lazy initialization, only the configurers show what will be registered
		boolean mvc = MVC_PARTS.stream()
			.allMatch((part) -> this.beans.stream().anyMatch((bean) -> bean.is(part) && bean.singleton() != null));
		Stream<Difference> registered = mvc ? new MvcFeatures(this.beans).of(this.controllers) : Stream.empty();
		List<BeanOrigin> applying = mvc ? new MvcFeatures(this.beans).withoutOtherFilters(this.controllers)
				: this.beans;
		return Stream
			.of(registered, mappings(), patterns(), this.controllers.stream().flatMap(WebFeatures::statuses),
					this.controllers.stream().flatMap(WebFeatures::results),
					this.beans.stream().flatMap(WebFeatures::server), new SecurityFilters(this.beans).find(),
					applying.stream()
						.flatMap((bean) -> Stream.concat(extension(bean, mvc), configurer(bean, mvc))
							.map((found) -> judge(found, bean))))
			.flatMap(Function.identity());
	}

	private Difference judge(Difference found, BeanOrigin bean) {
		return found.warningIf(found.replacement() == Replacement.CONVERTER
				&& !new ParameterConverters(this.controllers).include(bean));
	}

	private Stream<Difference> mappings() {
		return this.controllers.stream()
			.flatMap((controller) -> MappingFeatures.of(controller.scope(), controller.type(), controller.handlers(),
					(attribute) -> attribute.equals("version") ? Replacement.VERSION : Replacement.FILTER));
	}

	private Stream<Difference> patterns() {
		return this.controllers.stream()
			.flatMap((controller) -> controller.handlers()
				.flatMap((handler) -> MappingFeatures.patterns(controller.scope(), controller.type(), handler)));
	}

	private static Stream<Difference> statuses(ExportedController controller) {
		return controller.handlers()
			.filter((handler) -> !respondsWithSuccess(handler, controller.type()))
			.map((handler) -> Difference.lost(controller.scope(), handler.getName() + ".ResponseStatus",
					"the @ResponseStatus of '%s'".formatted(handler.getName()), Replacement.STATUS));
	}

	// Spring excludes a @Validated controller, whose proxy also validates for RPC calls
	private static Stream<Difference> results(ExportedController controller) {
		List<String> validated = controller.handlers()
			.filter((handler) -> handler.getReturnType() != void.class && RequestMappings.isMapped(handler)
					&& new HandlerMethod(controller.bean(), handler).createWithValidateFlags()
						.shouldValidateReturnValue())
			.map(Method::getName)
			.sorted()
			.toList();
		return validated.isEmpty() ? Stream.empty() : Stream.of(Difference.lost(controller.scope(), "results",
				"the validation of the return values of " + validated, Replacement.RESULT_VALIDATION));
	}

	private static boolean respondsWithSuccess(Method handler, Class<?> type) {
		ResponseStatus own = AnnotatedElementUtils.findMergedAnnotation(handler, ResponseStatus.class);
		ResponseStatus status = (own != null) ? own
				: AnnotatedElementUtils.findMergedAnnotation(type, ResponseStatus.class);
		return status == null || status.code().is2xxSuccessful();
	}

	private static Stream<Difference> extension(BeanOrigin bean, boolean mvc) {
		return convertsTokens(bean) ? Stream.empty() : bean.asExtension(Difference.APPLICATION,
				(type) -> isExtensionPoint(type) && !(mvc && MvcFeatures.covers(type)), Replacement.SERVER_INTERCEPTOR);
	}

	// No request parameter is a JWT, and RPC calls apply such a converter
	private static boolean convertsTokens(BeanOrigin bean) {
		return bean.generic(Converter.class, 0).getName().equals("org.springframework.security.oauth2.jwt.Jwt");
	}

	// Spring Boot declares several of these beans for each kind of server
	private static Stream<Difference> server(BeanOrigin bean) {
		Method factory = bean.factory();
		Class<?> origin = (factory != null) ? factory.getDeclaringClass() : bean.type();
		return origin.getName().startsWith("org.springframework.") ? Stream.empty() : bean
			.asExtension(Difference.APPLICATION, (type) -> SERVER_PARTS.contains(type.getName()), Replacement.FILTER);
	}

	private static boolean isExtensionPoint(Class<?> type) {
		String name = type.getName();
		return BASE_CLASSES.contains(name) || (type.isInterface() && PatternMatchUtils.simpleMatch(INTERFACES, name)
				&& !PatternMatchUtils.simpleMatch(CLIENTS, name) && !AdviceFeatures.isBodyAdvice(type));
	}

	private static Stream<Difference> configurer(BeanOrigin bean, boolean mvc) {
		return bean.types()
			.stream()
			.filter((type) -> CONFIGURERS.contains(type.getName()) && !HarmlessExtensions.contain(bean))
			.flatMap((type) -> configurer(bean, type, mvc));
	}

	private static Stream<Difference> configurer(BeanOrigin bean, Class<?> type, boolean mvc) {
		if (type == bean.type()) {
			return Stream.of(Difference.unchecked(Difference.APPLICATION, bean.name(),
					"the lazy %s '%s'".formatted(type.getSimpleName(), bean.name()), Replacement.SERVER_INTERCEPTOR));
		}
		return overridden(type, bean.type())
			.filter((method) -> !HARMLESS_METHODS.contains(method) && !(mvc && MvcFeatures.covers(method)))
			.map((method) -> Difference.unchecked(Difference.APPLICATION, bean.name() + "." + method,
					"%s() of '%s', which affects only HTTP".formatted(method, bean.name()),
					Replacement.find(method).orElse(Replacement.SERVER_INTERCEPTOR)));
	}

	private static Stream<String> overridden(Class<?> configurer, Class<?> implementation) {
		return Stream.of(configurer.getMethods())
			.filter((method) -> ClassUtils.getMostSpecificMethod(method, implementation)
				.getDeclaringClass() != configurer)
			.map(Method::getName);
	}

}
