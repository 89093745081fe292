package io.rpcnet.internal.jwt;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;

import io.rpcnet.internal.settings.OptionalBeans;

/**
 * How the application's HTTP endpoints treat tokens. RPC does the same.
 *
 * @param reactive whether they use the reactive types of Spring Security
 * @param decodesBySettings whether they use the decoder that Boot creates from the
 * properties
 * @param securedByBoot whether they use the filter chain of Boot, which accepts
 * converters of one type only
 */
public record HttpTokens(boolean reactive, boolean decodesBySettings, boolean securedByBoot) {

	private static final String MODULE = "security.oauth2.";

	/** The type of a filter chain for servlet applications. */
	public static final String CHAIN = "org.springframework.security.web.SecurityFilterChain";

	/** The type of a filter chain for reactive applications. */
	public static final String REACTIVE_CHAIN = "org.springframework.security.web.server.SecurityWebFilterChain";

	/** For applications without HTTP endpoints. */
	public static final HttpTokens NONE = new HttpTokens(false, false, false);

	/**
	 * Find out how a web application treats tokens.
	 * @param beans the beans that the application has declared
	 * @param reactive whether it is a reactive web application
	 * @return what was found
	 */
	public static HttpTokens of(ApplicationBeans beans, boolean reactive) {
		Class<?> decoder = reactive ? ReactiveJwtDecoder.class : JwtDecoder.class;
		return new HttpTokens(reactive, beans.hasOfBoot(decoder.getName(), MODULE),
				beans.hasOfBoot(reactive ? REACTIVE_CHAIN : CHAIN, MODULE));
	}

	/** Return whether an application has a filter chain of Spring Security. */
	public static boolean hasFilterChain(ListableBeanFactory beans) {
		return OptionalBeans.exist(beans, CHAIN, REACTIVE_CHAIN);
	}

	/** Return whether the application verifies opaque tokens. */
	public static boolean hasIntrospector(ListableBeanFactory beans) {
		String prefix = "org.springframework.security.oauth2.server.resource.introspection.";
		return OptionalBeans.exist(beans, prefix + "OpaqueTokenIntrospector",
				prefix + "ReactiveOpaqueTokenIntrospector");
	}

	/**
	 * Order the blocking and the reactive type of a bean by their precedence.
	 * @param blocking the type for servlet applications
	 * @param nonBlocking the type for reactive applications
	 * @return both types, the one that the HTTP endpoints use first
	 */
	public ResolvableType[] inOrder(ResolvableType blocking, ResolvableType nonBlocking) {
		return this.reactive ? new ResolvableType[] { nonBlocking, blocking }
				: new ResolvableType[] { blocking, nonBlocking };
	}

}
