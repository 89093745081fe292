package io.rpcnet.internal.check.migration;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.convert.converter.ConverterFactory;
import org.springframework.core.convert.converter.GenericConverter;
import org.springframework.core.convert.converter.GenericConverter.ConvertiblePair;
import org.springframework.format.Formatter;
import org.springframework.format.support.FormattingConversionService;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Finds out whether converters and formatters create the arguments of exported
 * controllers from the text of a request.
 *
 * @param controllers the exported controllers
 */
record ParameterConverters(List<ExportedController> controllers) {

	/** Return whether a converter, or one that a configurer adds, may do so. */
	boolean include(BeanOrigin bean) {
		Map<Type, Class<?>> bound = new HashMap<>();
		this.controllers.stream()
			.flatMap(ExportedController::handlers)
			.flatMap((handler) -> Stream.of(new AnnotatedMethod(handler).getMethodParameters()))
			.filter((parameter) -> !parameter.hasParameterAnnotation(RequestBody.class))
			.forEach((parameter) -> collect(ResolvableType.forMethodParameter(parameter), bound));
		return conversions(bean).stream()
			.filter((pair) -> Stream.of(String.class, String[].class).anyMatch(pair.getSourceType()::isAssignableFrom))
			.anyMatch((pair) -> bound.values()
				.stream()
				.anyMatch((type) -> ClassUtils.isAssignable(pair.getTargetType(), type)));
	}

	// Spring also converts elements, and the properties of a model attribute
	private static void collect(ResolvableType type, Map<Type, Class<?>> found) {
		Class<?> raw = type.toClass();
		if (found.putIfAbsent(type.getType(), raw) == null) {
			Stream.of(type.isArray() ? new ResolvableType[] { type.getComponentType() } : type.getGenerics())
				.forEach((element) -> collect(element, found));
			ReflectionUtils.doWithFields(raw, (field) -> collect(ResolvableType.forField(field, type), found),
					(field) -> !Modifier.isStatic(field.getModifiers())
							&& field.getDeclaringClass().getClassLoader() != null);
		}
	}

	// The names are compared first, because each web stack is optional
	private static Set<ConvertiblePair> conversions(BeanOrigin bean) {
		Set<ConvertiblePair> pairs = new HashSet<>();
		Set<ConvertiblePair> unknown = Set.of(new ConvertiblePair(Object.class, Object.class));
		FormattingConversionService recorder = new FormattingConversionService() {

			@Override
			public void addConverter(GenericConverter converter) {
				pairs.addAll(Objects.requireNonNullElse(converter.getConvertibleTypes(), unknown));
			}

		};
		if (bean.is(WebFeatures.MVC_CONFIGURER) && bean.singleton() instanceof WebMvcConfigurer configurer) {
			configurer.addFormatters(recorder);
		}
		else if (bean.is(WebFeatures.FLUX_CONFIGURER) && bean.singleton() instanceof WebFluxConfigurer configurer) {
			configurer.addFormatters(recorder);
		}
		else if (bean.singleton() instanceof GenericConverter converter) {
			recorder.addConverter(converter);
		}
		else if (bean.is(Formatter.class)) {
			pairs.add(new ConvertiblePair(String.class, bean.generic(Formatter.class, 0)));
		}
		else {
			Class<?> role = bean.is(Converter.class) ? Converter.class : ConverterFactory.class;
			pairs.add(new ConvertiblePair(bean.generic(role, 0), bean.generic(role, 1)));
		}
		return pairs;
	}

}
