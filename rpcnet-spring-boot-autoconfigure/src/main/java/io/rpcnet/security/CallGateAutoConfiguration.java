package io.rpcnet.security;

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
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.web.context.WebApplicationContext;

import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.internal.condition.ConditionalOnRpcServer;
import io.rpcnet.internal.jwt.ApplicationBeans;
import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.jwt.LocalIssuer;
import io.rpcnet.internal.jwt.TokenDecoders;
import io.rpcnet.internal.jwt.TokenRuntimeHints;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.operations.view.CertificateReport;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.CertificateCallers;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.security.TokenCallers;
import io.rpcnet.internal.security.TokenConverters;
import io.rpcnet.internal.security.TokenGate;
import io.rpcnet.internal.security.TokenReader;
import io.rpcnet.internal.security.review.AccessReport;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.tls.TlsContexts;
import io.rpcnet.tls.RpcCertificates;

/**
 * Auto-configuration of the gate that authenticates callers by their tokens and
 * certificates. Access rules, handlers and method security use the result.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = SecurityAutoConfiguration.class)
@ConditionalOnClass(JwtDecoder.class)
@ConditionalOnRpcServer
@EnableConfigurationProperties(NodeProperties.class)
@ImportRuntimeHints(TokenRuntimeHints.class)
public final class CallGateAutoConfiguration {

	/**
	 * The number of tokens verified at a time. Each one occupies a processor or waits for
	 * the issuer.
	 */
	private static final int THREADS = 4;

	private static final int MOST_WAITING = 1000;

	/** Verified tokens may take an eighth of the heap. */
	private static final int PART_OF_HEAP = 8;

	// Null when no token can be verified
	@Bean
	@Lazy
	@Nullable TokenCallers rpcTokenVerifier(ApplicationContext application, ConfigurableListableBeanFactory beans,
			ObjectProvider<OAuth2TokenValidator<Jwt>> validators, ObjectProvider<LocalIssuer> localIssuer) {
		JwtProperties settings = JwtProperties.of(application.getEnvironment());
		TokenDecoders decoders = decoders(application, beans);
		TokenDecoders.Accepted accepted = decoders.find(settings, localIssuer.getIfAvailable());
		return (accepted != null) ? new TokenCallers(accepted.decoder().apply(validators.orderedStream().toList()),
				new TokenReader(settings, decoders.http(), decoders.beans().rolePrefix(),
						TokenConverters.find(decoders.beans(), decoders.http())),
				() -> RpcThreads.of(application.getClassLoader())
					.boundedElastic("rpcnet-tokens", THREADS, MOST_WAITING),
				EventLoops::wallTime, Runtime.getRuntime().maxMemory() / PART_OF_HEAP) : null;
	}

	private static TokenDecoders decoders(ApplicationContext application, ConfigurableListableBeanFactory beans) {
		ApplicationBeans own = new ApplicationBeans(beans);
		boolean reactive = application instanceof ReactiveWebApplicationContext;
		return new TokenDecoders(own, (reactive || application instanceof WebApplicationContext)
				? HttpTokens.of(own, reactive) : HttpTokens.NONE);
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean(name = "rpcCallGate")
	TokenGate rpcCallGate(SecurityProperties properties, NodeProperties node, AccessRules rules,
			ObjectProvider<TokenCallers> verifiers, ObjectProvider<LocalIssuer> localIssuer,
			ObjectProvider<RejectedCallListener> rejected) {
		TokenCallers verifier = verifiers.getIfAvailable();
		CertificateCallers certificates = CertificateCallers.of(properties, localIssuer.getIfAvailable());
		TokenGate gate = new TokenGate(verifier, certificates, properties, !node.attachTo().isEmpty(),
				rejected.orderedStream().toList());
		if (!gate.acceptsAnyPermission(properties)) {
			rules.requireReachable(rules.now(), certificates.granted());
		}
		return gate;
	}

	@Bean
	AccessReport rpcAccessReport(SecurityProperties properties, AccessRules rules, ApplicationContext application,
			ConfigurableListableBeanFactory beans, ObjectProvider<LocalIssuer> localIssuer,
			ObjectProvider<TlsContexts> tls, ObjectProvider<RpcCertificates> certificates) {
		return new AccessReport(properties, rules, () -> {
			TokenDecoders.Accepted accepted = decoders(application, beans)
				.find(JwtProperties.of(application.getEnvironment()), localIssuer.getIfAvailable());
			return (accepted != null) ? accepted.issuer() : null;
		}, CertificateReport.of(tls, certificates).used(), beans);
	}

}
