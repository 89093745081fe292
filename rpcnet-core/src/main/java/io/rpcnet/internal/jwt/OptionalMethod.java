package io.rpcnet.internal.jwt;

import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;

/**
 * A method of an optional library. It is called by reflection, because the library would
 * secure the HTTP endpoints of every application that has it on the classpath.
 */
enum OptionalMethod {

	/**
	 * Customizes the decoder of servlet applications.
	 */
	CUSTOMIZE_DECODER(
			"org.springframework.boot.security.oauth2.server.resource.autoconfigure.JwkSetUriJwtDecoderBuilderCustomizer",
			"customize"),

	/**
	 * Customizes the decoder of reactive applications.
	 */
	CUSTOMIZE_REACTIVE_DECODER(
			"org.springframework.boot.security.oauth2.server.resource.autoconfigure.reactive.JwkSetUriReactiveJwtDecoderBuilderCustomizer",
			"customize"),

	/**
	 * Returns the prefix of role names.
	 */
	ROLE_PREFIX("org.springframework.security.config.core.GrantedAuthorityDefaults", "getRolePrefix");

	private final String type;

	private final String name;

	OptionalMethod(String type, String name) {
		this.type = type;
		this.name = name;
	}

	/** Return the method, or null when the library is absent. */
	@Nullable Method find(@Nullable ClassLoader classes) {
		return ClassUtils.isPresent(this.type, classes) ? BeanUtils.findMethodWithMinimalParameters(
				ClassUtils.resolveClassName(this.type, classes).getMethods(), this.name) : null;
	}

}
