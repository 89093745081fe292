package io.rpcnet.internal.security.introspection;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.security.authentication.AuthenticationManagerResolver;
import org.springframework.security.authentication.ReactiveAuthenticationManagerResolver;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;
import org.springframework.security.oauth2.server.resource.introspection.ReactiveOpaqueTokenAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.introspection.ReactiveOpaqueTokenIntrospector;

import io.rpcnet.internal.jwt.ApplicationBeans;
import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.security.SecurityKeys;
import io.rpcnet.internal.security.TokenVerifier;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.settings.OptionalBeans;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.security.IntrospectedTokens;
import io.rpcnet.security.SecurityProperties;

/**
 * Assembles the verifier of opaque tokens from the beans that the application's filter
 * chain would use.
 *
 * @param beans all beans
 * @param properties the properties, which turn introspection on
 * @param jwtProperties the properties of the issuer of JWTs
 */
public record IntrospectionFactory(ConfigurableListableBeanFactory beans, SecurityProperties.Introspection properties,
		JwtProperties jwtProperties) {

	private static final Logger logger = LoggerFactory.getLogger(IntrospectionFactory.class);

	private static final String TOKENS = SecurityKeys.INTROSPECTION + ".tokens";

	/**
	 * Return the properties with a value for {@code tokens}. By default, an introspector
	 * gets all tokens that no JWT decoder gets.
	 * @param decodesJwts returns whether the application has a JWT decoder or issuer
	 */
	public static SecurityProperties.Introspection withDefaults(SecurityProperties.Introspection properties,
			ApplicationBeans beans, BooleanSupplier decodesJwts) {
		if (properties.tokens() != null) {
			return properties;
		}
		IntrospectedTokens tokens = !beans.hasIntrospector() ? IntrospectedTokens.NONE
				: decodesJwts.getAsBoolean() ? IntrospectedTokens.NON_JWT : IntrospectedTokens.ALL;
		return new SecurityProperties.Introspection(tokens, properties.cacheTime(), properties.maxFailuresPerSecond());
	}

	/**
	 * Create the verifier.
	 * @param http how the HTTP endpoints treat tokens, or null without a web server
	 * @param jwts creates the verifier of JWTs, or returns null if none is configured
	 * @param clock returns the time in milliseconds since 1970
	 * @throws FailureAnalyzedException if the configuration is incomplete
	 */
	public TokenVerifier create(@Nullable HttpTokens http, Supplier<@Nullable TokenVerifier> jwts, LongSupplier clock) {
		validate();
		warnOfIgnoredConfiguration();
		boolean reactive = isReactive(http);
		if (!reactive && !new ApplicationBeans(this.beans).declares(OpaqueTokenIntrospector.class)) {
			warnOfMissingTimeout();
		}
		Introspector introspector = reactive
				? Introspector.reactive(unique(ReactiveOpaqueTokenIntrospector.class),
						this.beans.getBeanProvider(ReactiveOpaqueTokenAuthenticationConverter.class).getIfAvailable())
				: Introspector.blocking(unique(OpaqueTokenIntrospector.class),
						this.beans.getBeanProvider(OpaqueTokenAuthenticationConverter.class).getIfAvailable());
		TokenVerifier decoder = (this.properties.tokens() == IntrospectedTokens.NON_JWT) ? require(jwts.get()) : null;
		return new IntrospectingVerifier(introspector, decoder, this.properties, this.jwtProperties.authorityPrefix(),
				RpcThreads.of(this.beans.getBeanClassLoader()).numbered("rpcnet-introspection-"), clock);
	}

	private <T> T unique(Class<T> type) {
		T introspector = this.beans.getBeanProvider(type).getIfUnique();
		if (introspector == null) {
			throw new FailureAnalyzedException(
					"RPC calls need one %s, but the application has several.".formatted(type.getSimpleName()),
					"Mark the bean for RPC calls with @Primary, or set '%s' to 'none'.".formatted(TOKENS));
		}
		return introspector;
	}

	private void validate() {
		if (!has(ApplicationBeans.INTROSPECTOR, ApplicationBeans.REACTIVE_INTROSPECTOR)) {
			throw new FailureAnalyzedException(
					"'%s' is set, but the application has no OpaqueTokenIntrospector.".formatted(TOKENS),
					"Add the dependency org.springframework.boot:spring-boot-starter-security-oauth2-resource-server. "
							+ "Then set 'spring.security.oauth2.resourceserver.opaquetoken.introspection-uri', "
							+ "'client-id' and 'client-secret', or declare an OpaqueTokenIntrospector bean.");
		}
		if (this.properties.cacheTime().isNegative()) {
			throw new FailureAnalyzedException("'%s.cache-time' is negative.".formatted(SecurityKeys.INTROSPECTION),
					"Set a duration such as 30s, or 0s to turn the cache off.");
		}
		if (this.properties.maxFailuresPerSecond() < 1) {
			throw new FailureAnalyzedException(
					"'%s' allows no introspection.".formatted(IntrospectionLimit.MAX_FAILURES),
					"Set it to at least 1.");
		}
	}

	private static TokenVerifier require(@Nullable TokenVerifier jwts) {
		if (jwts == null) {
			throw new FailureAnalyzedException(
					"'%s' is 'non-jwt', but the application cannot verify JWTs.".formatted(TOKENS),
					"Set '%s.issuer-uri', or set '%s' to 'all'.".formatted(JwtProperties.PREFIX, TOKENS));
		}
		return jwts;
	}

	private static void warnOfMissingTimeout() {
		StartupWarning.UNVERIFIED_TOKENS.reportFor("timeout", logger,
				"Spring Boot's OpaqueTokenIntrospector has no timeout. If the issuer hangs, RPC calls with new tokens can fail "
						+ "even after it has recovered. Declare an OpaqueTokenIntrospector bean whose HTTP client has timeouts");
	}

	private void warnOfIgnoredConfiguration() {
		if (has(AuthenticationManagerResolver.class.getName(), ReactiveAuthenticationManagerResolver.class.getName())) {
			StartupWarning.UNVERIFIED_TOKENS.report(logger,
					"RPC calls ignore the application's AuthenticationManagerResolver, which needs an HTTP request. "
							+ "For several issuers, declare one OpaqueTokenIntrospector that delegates to them");
		}
		if (this.properties.tokens() == IntrospectedTokens.ALL && this.jwtProperties.issuer() != null) {
			StartupWarning.INEFFECTIVE_PROPERTY.reportFor(TOKENS, logger,
					"RPC calls send JWTs to the introspector and ignore the issuer under '{}', because '{}' is 'all'. "
							+ "To verify JWTs with the issuer's keys, set it to 'non-jwt'",
					JwtProperties.PREFIX, TOKENS);
		}
	}

	// Boot creates an introspector of each type, unless the application declares that
	// type
	private boolean isReactive(@Nullable HttpTokens http) {
		if (!has(ApplicationBeans.INTROSPECTOR) || !has(ApplicationBeans.REACTIVE_INTROSPECTOR)) {
			return has(ApplicationBeans.REACTIVE_INTROSPECTOR);
		}
		if (http != null) {
			return http.reactive();
		}
		ApplicationBeans own = new ApplicationBeans(this.beans);
		return !own.declares(OpaqueTokenIntrospector.class) && (own.declares(ReactiveOpaqueTokenIntrospector.class)
				|| own.declares(ReactiveOpaqueTokenAuthenticationConverter.class));
	}

	private boolean has(String... types) {
		return OptionalBeans.findName(this.beans, List.of(types)) != null;
	}

}
