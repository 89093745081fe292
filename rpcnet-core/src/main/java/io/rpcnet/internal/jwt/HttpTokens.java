package io.rpcnet.internal.jwt;

import org.springframework.core.ResolvableType;

/**
 * How the application's HTTP endpoints treat tokens. RPC does the same.
 *
 * @param reactive whether they use the reactive types of Spring Security
 * @param decodesBySettings whether they use the decoder that Boot creates from the
 * properties
 * @param securedByBoot whether they use the filter chain of Boot, which accepts
 * converters of one type only
 * @param decodesJwts whether there is a filter chain, and any decoder for it
 */
public record HttpTokens(boolean reactive, boolean decodesBySettings, boolean securedByBoot, boolean decodesJwts) {

	/** The type of a filter chain for servlet applications. */
	public static final String CHAIN = "org.springframework.security.web.SecurityFilterChain";

	/** The type of a filter chain for reactive applications. */
	public static final String REACTIVE_CHAIN = "org.springframework.security.web.server.SecurityWebFilterChain";

	/** For applications without HTTP endpoints. */
	public static final HttpTokens NONE = new HttpTokens(false, false, false, false);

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
