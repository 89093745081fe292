package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.springframework.context.annotation.Bean;
import org.springframework.util.PatternMatchUtils;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.contract.Supertypes;

/**
 * Finds the beans, attributes and properties that configure a Feign client. OpenFeign is
 * not a dependency. Inspecting the built client would need a {@code Capability}, which
 * changes the application's HTTP clients.
 *
 * @param inherited the beans of the application
 * @param own the beans of the client's context
 * @param options the properties of the application
 */
record FeignFeatures(List<BeanOrigin> inherited, List<BeanOrigin> own, ClientOptions options) {

	static final String PREFIX = "spring.cloud.openfeign.client.";

	/** Fallbacks have a separate finding, and a configuration is checked by its beans. */
	private static final Set<String> HARMLESS_ATTRIBUTES = Set.of("value", "name", "contextId", "qualifiers", "primary",
			"url", "path", "configuration", "fallback", "fallbackFactory");

	private static final String[] INTERFACES = { "org.springframework.cloud.openfeign.*",
			"org.apache.hc.client5.http.classic.HttpClient", "org.springframework.http.converter.HttpMessageConverter",
			"org.springframework.boot.http.converter.autoconfigure.ClientHttpMessageConvertersCustomizer" };

	Stream<Difference> of(SwitchedClient client) {
		String defaults = this.options.environment().getProperty(PREFIX + "default-config", "default");
		return Stream
			.of(this.inherited.stream().flatMap((bean) -> extension(bean, Difference.APPLICATION)),
					contextBeans(client), attributes(client),
					this.options.below(PREFIX + "config." + defaults, Difference.APPLICATION),
					this.options.below(PREFIX + "config." + client.id(), client.scope()))
			.flatMap(Function.identity());
	}

	private Stream<Difference> contextBeans(SwitchedClient client) {
		List<Class<?>> shared = new NamedConfigurations(this.inherited,
				"org.springframework.cloud.openfeign.FeignClientSpecification")
			.defaults()
			.flatMap(Supertypes::all)
			.toList();
		return this.own.stream().flatMap((bean) -> {
			Method factory = bean.factory();
			Class<?> source = (factory != null) ? factory.getDeclaringClass() : bean.type();
			return contextBean(bean, shared.contains(source) ? Difference.APPLICATION : client.scope());
		});
	}

	// This context exists only for the client, so a bean of any type may affect it
	private static Stream<Difference> contextBean(BeanOrigin bean, String scope) {
		if (bean.types().stream().anyMatch(FeignFeatures::isExtensionPoint)) {
			return extension(bean, scope);
		}
		if (bean.infrastructure() || HarmlessExtensions.contain(bean) || declaresBeans(bean.type())) {
			return Stream.empty();
		}
		return Stream.of(Difference.unchecked(scope, bean.name(),
				"the bean '%s' of the Feign configuration".formatted(bean.name()), Replacement.CLIENT_INTERCEPTOR));
	}

	private static boolean declaresBeans(Class<?> type) {
		return Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
			.anyMatch((method) -> method.isAnnotationPresent(Bean.class));
	}

	private static Stream<Difference> extension(BeanOrigin bean, String scope) {
		return bean.asExtension(scope, FeignFeatures::isExtensionPoint, Replacement.CLIENT_INTERCEPTOR);
	}

	private static boolean isExtensionPoint(Class<?> type) {
		return type.getName().startsWith("feign.")
				|| (type.isInterface() && PatternMatchUtils.simpleMatch(INTERFACES, type.getName()));
	}

	private static Stream<Difference> attributes(SwitchedClient client) {
		return MappingFeatures.attributes(client.feign(), HARMLESS_ATTRIBUTES)
			.map((name) -> Difference.lost(client.scope(), name, "@FeignClient(%s)".formatted(name),
					Replacement.find(name).orElse(Replacement.CLIENT_INTERCEPTOR)));
	}

}
