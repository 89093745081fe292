package io.rpcnet.security;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.web.context.WebApplicationContext;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.condition.ConditionalOnRpcServer;
import io.rpcnet.internal.jwt.ApplicationBeans;
import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.jwt.LocalIssuer;
import io.rpcnet.internal.jwt.TokenDecoders;
import io.rpcnet.internal.jwt.TokenRuntimeHints;
import io.rpcnet.internal.migration.HttpTokenChecks;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.operations.view.CertificateReport;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.CertificateCallers;
import io.rpcnet.internal.security.JwtVerifier;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.security.TokenCallers;
import io.rpcnet.internal.security.TokenConverters;
import io.rpcnet.internal.security.TokenGate;
import io.rpcnet.internal.security.TokenReader;
import io.rpcnet.internal.security.TokenVerifier;
import io.rpcnet.internal.security.introspection.IntrospectionFactory;
import io.rpcnet.internal.security.review.AccessReport;
import io.rpcnet.internal.security.review.MethodSecurity;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.tls.RpcCertificates;
import io.rpcnet.transport.ClientAuth;
import io.rpcnet.transport.ServerProperties;

/**
 * Auto-configuration of the gate that authenticates callers by their tokens and
 * certificates. Access rules, handlers and method security use the result.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnClass(JwtDecoder.class)
@ConditionalOnRpcServer
@EnableConfigurationProperties({ NodeProperties.class, ServerProperties.class })
@ImportRuntimeHints(TokenRuntimeHints.class)
public final class CallGateAutoConfiguration {

	/**
	 * The number of new tokens verified at a time. Each one occupies a processor or waits
	 * for the issuer.
	 */
	private static final int THREADS = 4;

	private static final int MAX_WAITING = 1000;

	/** Verified tokens may take an eighth of the heap. */
	private static final int PART_OF_HEAP = 8;

	// Null when no token can be verified
	@Bean
	@Lazy
	@Nullable TokenCallers rpcTokenVerifier(SecurityProperties properties, ApplicationContext application,
			ConfigurableListableBeanFactory beans, ObjectProvider<OAuth2TokenValidator<Jwt>> validators,
			ObjectProvider<LocalIssuer> localIssuer) {
		JwtProperties settings = JwtProperties.of(application.getEnvironment());
		ApplicationBeans own = new ApplicationBeans(beans);
		SecurityProperties.Introspection introspection = introspection(properties, application, own);
		TokenVerifier verifier = (introspection.tokens() != IntrospectedTokens.NONE)
				? new IntrospectionFactory(beans, introspection, settings).create(httpTokens(application, own),
						() -> jwtVerifier(application, own, settings, validators, localIssuer), EventLoops::wallTime)
				: jwtVerifier(application, own, settings, validators, localIssuer);
		return (verifier != null) ? new TokenCallers(verifier, RpcThreads.of(application.getClassLoader()),
				RpcScheduler.BACKGROUND::get, EventLoops::wallTime, Runtime.getRuntime().maxMemory() / PART_OF_HEAP)
				: null;
	}

	private static SecurityProperties.Introspection introspection(SecurityProperties properties,
			ApplicationContext application, ApplicationBeans own) {
		return IntrospectionFactory.withDefaults(properties.introspection(), own,
				() -> decoders(application, own).find(JwtProperties.of(application.getEnvironment()), null) != null);
	}

	/** Name the issuer of the accepted tokens, or return null if none are accepted. */
	private static @Nullable String issuer(SecurityProperties properties, ApplicationContext application,
			ApplicationBeans own, @Nullable LocalIssuer local) {
		IntrospectedTokens tokens = introspection(properties, application, own).tokens();
		if (tokens != IntrospectedTokens.NONE) {
			return (tokens == IntrospectedTokens.ALL) ? "the introspector" : "the introspector or the JWT decoder";
		}
		TokenDecoders.Accepted accepted = decoders(application, own)
			.find(JwtProperties.of(application.getEnvironment()), local);
		return (accepted != null) ? accepted.issuer() : null;
	}

	private static @Nullable TokenVerifier jwtVerifier(ApplicationContext application, ApplicationBeans own,
			JwtProperties settings, ObjectProvider<OAuth2TokenValidator<Jwt>> validators,
			ObjectProvider<LocalIssuer> localIssuer) {
		TokenDecoders decoders = decoders(application, own);
		TokenDecoders.Accepted accepted = decoders.find(settings, localIssuer.getIfAvailable());
		if (accepted == null) {
			return null;
		}
		List<OAuth2TokenValidator<Jwt>> checks = validators.orderedStream().toList();
		Function<Jwt, Mono<AbstractAuthenticationToken>> converter = TokenConverters.find(own, decoders.http());
		return new JwtVerifier(accepted.decoder().apply(checks),
				new TokenReader(settings, decoders.http(), own.rolePrefix(), converter),
				decoders.own() != null || !checks.isEmpty() || converter != null,
				() -> RpcThreads.of(application.getClassLoader()).boundedElastic("rpcnet-tokens", THREADS, MAX_WAITING),
				EventLoops::wallTime);
	}

	private static TokenDecoders decoders(ApplicationContext application, ApplicationBeans own) {
		HttpTokens http = httpTokens(application, own);
		return own.decoders((http != null) ? http : HttpTokens.NONE, http != null);
	}

	// Null unless this is a web application
	private static @Nullable HttpTokens httpTokens(ApplicationContext application, ApplicationBeans own) {
		boolean reactive = application instanceof ReactiveWebApplicationContext;
		return (reactive || application instanceof WebApplicationContext) ? own.httpTokens(reactive) : null;
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean(name = "rpcCallGate")
	TokenGate rpcCallGate(SecurityProperties properties, NodeProperties node, ServerProperties server,
			AccessRules rules, ObjectProvider<TokenCallers> verifiers, ObjectProvider<LocalIssuer> localIssuer,
			ObjectProvider<RejectedCallListener> rejected, ApplicationContext application,
			ConfigurableListableBeanFactory beans) {
		TokenCallers verifier = verifiers.getIfAvailable();
		CertificateCallers certificates = CertificateCallers.of(properties, localIssuer.getIfAvailable());
		boolean hasIssuer = verifier != null
				&& issuer(properties, application, new ApplicationBeans(beans), null) != null;
		TokenGate gate = new TokenGate(verifier, hasIssuer, certificates, properties, !node.attachTo().isEmpty(),
				JwtProperties.of(application.getEnvironment()), rejected.orderedStream().toList());
		if (!gate.acceptsAnyPermission()) {
			rules.requireReachable(rules.now(), certificates.granted());
		}
		if (verifier == null && node.attachTo().isEmpty()
				&& (!server.ssl().enabled() || server.ssl().clientAuth() == ClientAuth.NONE)) {
			rules.requireNoImpliedRule();
		}
		gate.checkVouchers();
		return gate;
	}

	@Bean
	AccessReport rpcAccessReport(SecurityProperties properties, AccessRules rules, ApplicationContext application,
			ConfigurableListableBeanFactory beans, ObjectProvider<LocalIssuer> localIssuer,
			ObjectProvider<TlsContexts> tls, ObjectProvider<RpcCertificates> certificates) {
		ApplicationBeans own = new ApplicationBeans(beans);
		Supplier<@Nullable String> issuer = () -> issuer(properties, application, own, localIssuer.getIfAvailable());
		MethodSecurity methods = MethodSecurity.of(beans::containsBean);
		return new AccessReport(properties, rules, issuer, CertificateReport.of(tls, certificates).used(), methods,
				own.hasFilterChain() ? new HttpTokenChecks(beans, JwtProperties.of(application.getEnvironment()),
						() -> properties.introspection().tokens() == null
								&& introspection(properties, application, own).tokens() == IntrospectedTokens.NON_JWT)
						: null);
	}

}
