package io.rpcnet.dev;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.security.access.expression.method.MethodSecurityExpressionHandler;

import io.rpcnet.internal.condition.OnDevelopmentBundleCondition;
import io.rpcnet.internal.condition.OnDevelopmentModeCondition;
import io.rpcnet.internal.condition.OnExpressionHandlerCondition;
import io.rpcnet.internal.dev.DevCertificates;
import io.rpcnet.internal.dev.DevNodes;
import io.rpcnet.internal.dev.DevStores;
import io.rpcnet.internal.dev.ExpressionHandlers;
import io.rpcnet.internal.jwt.LocalIssuer;
import io.rpcnet.internal.security.PermittingExpressionHandler;
import io.rpcnet.internal.tls.TlsContexts;

/**
 * Auto-configuration of the SSL bundle of development mode, with
 * {@code rpcnet.dev.enabled}.
 * <p>
 * There is no such bundle if {@code rpcnet.server.ssl.bundle} is set, or if the
 * application has a bundle of the same name. The certificates are created when a listener
 * or a connection first needs them.
 *
 * @since 0.1.0
 */
// After Boot's, which registers the bundles of 'spring.ssl.bundle'
@AutoConfiguration(after = SslAutoConfiguration.class)
@Conditional(OnDevelopmentModeCondition.class)
@EnableConfigurationProperties(DevProperties.class)
public final class DevAutoConfiguration {

	private static final String ISSUER = "rpcnet-dev";

	@Bean
	SslBundleRegistrar rpcDevelopmentBundle(DevProperties properties, Environment environment) {
		String serverBundle = environment.getProperty("rpcnet.server.ssl.bundle");
		return (registry) -> {
			// With ahead-of-time processing, the conditions were evaluated with the
			// properties of the build
			if (properties.enabled() && isWanted(serverBundle, registry)) {
				registry.registerBundle(TlsContexts.DEVELOPMENT_BUNDLE,
						SslBundle.of(new DevStores(DevCertificates.in(properties.directory()),
								properties.permissions().contains("*"))));
			}
		};
	}

	@Bean
	@Lazy
	@Conditional(OnDevelopmentBundleCondition.class)
	LocalIssuer rpcDevelopmentIssuer(DevProperties properties) {
		if (!properties.enabled()) {
			// Enabled during the build, as above, but not now: grants no permissions
			return new LocalIssuer(ISSUER, () -> null, List.of());
		}
		Path directory = DevCertificates.in(properties.directory()).directory();
		return new LocalIssuer(ISSUER, () -> DevCertificates.issuerKey(directory), properties.permissions());
	}

	@Bean
	@Lazy
	DevNodes rpcDevelopmentNodes(DevProperties properties) {
		return new DevNodes(DevCertificates.in(properties.directory()));
	}

	private static boolean isWanted(@Nullable String serverBundle, SslBundleRegistry registry) {
		// An unused bundle must not be registered: Actuator's SSL info opens all of them
		return OnDevelopmentBundleCondition.isDevelopment(serverBundle) && !(registry instanceof SslBundles bundles
				&& bundles.getBundleNames().contains(TlsContexts.DEVELOPMENT_BUNDLE));
	}

	/**
	 * Lets method security accept the permissions of development certificates.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MethodSecurityExpressionHandler.class)
	@Conditional({ OnDevelopmentBundleCondition.class, OnExpressionHandlerCondition.class })
	static class MethodSecurity {

		// Wraps the handler of the application or of Spring Security, and must therefore
		// take precedence
		@Bean
		@Lazy
		@Primary
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static PermittingExpressionHandler rpcDevelopmentExpressions(ConfigurableListableBeanFactory beans,
				ApplicationContext application) {
			return new PermittingExpressionHandler(new ExpressionHandlers(beans).withoutOurs(application));
		}

	}

}
