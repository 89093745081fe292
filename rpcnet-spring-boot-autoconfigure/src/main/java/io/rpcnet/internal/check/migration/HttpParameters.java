package io.rpcnet.internal.check.migration;

import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;

/**
 * Reads the types and annotations of parameters as HTTP clients and controllers do.
 */
final class HttpParameters {

	static final String QUERY = "org.springframework.web.bind.annotation.RequestParam";

	static final List<String> HEADERS = List.of("org.springframework.web.bind.annotation.RequestHeader",
			"org.springframework.web.bind.annotation.CookieValue");

	private HttpParameters() {
	}

	static ResolvableType valueType(ResolvableType declared) {
		return (declared.toClass() == Optional.class) ? declared.getGeneric() : declared;
	}

	static boolean isList(Class<?> type) {
		return type.isArray() || Collection.class.isAssignableFrom(type);
	}

	/**
	 * Return whether an argument can arrive in the wrong one of these parameters
	 * unnoticed. A call fails if the argument has another shape than its parameter.
	 */
	static boolean canBeMixedUp(List<Type> parameters) {
		return parameters.stream().map(HttpParameters::shape).distinct().count() < parameters.size();
	}

	static Shape shape(Type parameter) {
		Class<?> type = valueType(ResolvableType.forType(parameter)).toClass();
		return isList(type) ? Shape.LIST : BeanUtils.isSimpleValueType(type) ? Shape.SCALAR : Shape.OBJECT;
	}

	static boolean hasDefault(MergedAnnotation<?> annotation) {
		String name = annotation.getType().getName();
		return (name.equals(QUERY) || HEADERS.contains(name)) && annotation.hasNonDefaultValue("defaultValue");
	}

	enum Shape {

		SCALAR, LIST, OBJECT

	}

}
