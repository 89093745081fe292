package io.rpcnet.security;

import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.context.WebApplicationContext;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.jwt.ApplicationBeans;
import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.jwt.LocalIssuer;
import io.rpcnet.internal.jwt.TokenDecoders;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.security.JwtVerifier;
import io.rpcnet.internal.security.TokenCallers;
import io.rpcnet.internal.security.TokenConverters;
import io.rpcnet.internal.security.TokenReader;
import io.rpcnet.internal.security.TokenVerifier;
import io.rpcnet.internal.security.introspection.IntrospectionFactory;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.thread.RpcThreads;

/**
 * Decides which tokens an application accepts, and creates their verifier.
 *
 * @param properties the properties under {@code rpcnet.security}
 * @param application has the properties of Spring Security, and may be a web application
 * @param own the application's decoder, introspector and converter
 */
record TokenCallersFactory(SecurityProperties properties, ApplicationContext application, ApplicationBeans own) {

	/**
	 * The number of new tokens verified at a time. Each one occupies a processor or waits
	 * for the issuer.
	 */
	private static final int THREADS = 4;

	private static final int MAX_WAITING = 1000;

	/** Verified tokens may take an eighth of the heap. */
	private static final int PART_OF_HEAP = 8;

	/**
	 * Create the verifier, or return null if no token can be verified.
	 * @param local the issuer of development mode, or null without it
	 */
	@Nullable TokenCallers create(ObjectProvider<OAuth2TokenValidator<Jwt>> validators, @Nullable LocalIssuer local) {
		SecurityProperties.Introspection introspection = introspection();
		TokenVerifier verifier = (introspection.tokens() != IntrospectedTokens.NONE)
				? new IntrospectionFactory(this.own.beans(), introspection, jwt()).create(httpTokens(),
						() -> jwtVerifier(validators, local), EventLoops::wallTime)
				: jwtVerifier(validators, local);
		return (verifier != null) ? new TokenCallers(verifier, threads(), RpcScheduler.BACKGROUND::get,
				EventLoops::wallTime, Runtime.getRuntime().maxMemory() / PART_OF_HEAP) : null;
	}

	/** Name the issuer of the accepted tokens, or return null if none are accepted. */
	@Nullable String issuer(@Nullable LocalIssuer local) {
		IntrospectedTokens tokens = introspection().tokens();
		if (tokens != IntrospectedTokens.NONE) {
			return (tokens == IntrospectedTokens.ALL) ? "the introspector" : "the introspector or the JWT decoder";
		}
		TokenDecoders.Accepted accepted = decoders().find(jwt(), local);
		return (accepted != null) ? accepted.issuer() : null;
	}

	/** Return whether JWTs and opaque tokens are accepted, although no property asks. */
	boolean acceptsBothKindsByDefault() {
		return this.properties.introspection().tokens() == null
				&& introspection().tokens() == IntrospectedTokens.NON_JWT;
	}

	JwtProperties jwt() {
		return JwtProperties.of(this.application.getEnvironment());
	}

	private SecurityProperties.Introspection introspection() {
		return IntrospectionFactory.withDefaults(this.properties.introspection(), this.own,
				() -> decoders().find(jwt(), null) != null);
	}

	private @Nullable TokenVerifier jwtVerifier(ObjectProvider<OAuth2TokenValidator<Jwt>> validators,
			@Nullable LocalIssuer local) {
		JwtProperties settings = jwt();
		TokenDecoders decoders = decoders();
		TokenDecoders.Accepted accepted = decoders.find(settings, local);
		if (accepted == null) {
			return null;
		}
		List<OAuth2TokenValidator<Jwt>> checks = validators.orderedStream().toList();
		Function<Jwt, Mono<AbstractAuthenticationToken>> converter = TokenConverters.find(this.own, decoders.http());
		return new JwtVerifier(accepted.decoder().apply(checks), new TokenReader(settings, decoders.http(), converter),
				decoders.own() != null || !checks.isEmpty() || converter != null,
				() -> threads().boundedElastic("rpcnet-tokens", THREADS, MAX_WAITING), EventLoops::wallTime);
	}

	private TokenDecoders decoders() {
		HttpTokens http = httpTokens();
		return this.own.decoders((http != null) ? http : HttpTokens.NONE, http != null);
	}

	// Null unless this is a web application
	private @Nullable HttpTokens httpTokens() {
		boolean reactive = this.application instanceof ReactiveWebApplicationContext;
		return (reactive || this.application instanceof WebApplicationContext) ? this.own.httpTokens(reactive) : null;
	}

	private RpcThreads threads() {
		return RpcThreads.of(this.application.getClassLoader());
	}

}
