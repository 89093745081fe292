package io.rpcnet.cloud;

import java.util.Set;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.check.security.AccessReport;
import io.rpcnet.internal.condition.ConditionalOnRpcServer;
import io.rpcnet.internal.jwt.LocalIssuer;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.RuleSettings;
import io.rpcnet.internal.security.SecurityKeys;
import io.rpcnet.internal.security.TokenGate;
import io.rpcnet.internal.security.review.SecurityRefresh;
import io.rpcnet.internal.settings.ApplicationProperties;
import io.rpcnet.internal.settings.OwnBeans;
import io.rpcnet.internal.settings.WrittenProperties;
import io.rpcnet.security.CallGateAutoConfiguration;
import io.rpcnet.security.SecurityProperties;

/**
 * Auto-configuration that applies changed security properties when Spring Cloud refreshes
 * the application.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = CallGateAutoConfiguration.class)
@ConditionalOnClass(RefreshScopeRefreshedEvent.class)
@ConditionalOnRpcServer
public final class SecurityRefreshAutoConfiguration {

	@Bean
	@Lazy
	@ConditionalOnBean(AccessReport.class)
	SecurityRefresh rpcSecurityRefresh(SecurityProperties properties, Environment environment,
			ConfigurableListableBeanFactory beans, AccessRules rules, ObjectProvider<LocalIssuer> localIssuer) {
		return new SecurityRefresh(properties, () -> {
			SecurityProperties now = WrittenProperties.bind(SecurityKeys.PREFIX, SecurityProperties.class, environment);
			return RuleSettings.read(now, environment, ApplicationProperties.readBy(beans, SecurityProperties.class));
		}, rules, OwnBeans.provider(TokenGate.class, beans), localIssuer);
	}

	@Bean
	@Lazy(false)
	RefreshListener rpcSecurityOfEnvironment(ObjectProvider<SecurityRefresh> refresh) {
		return new RefreshListener((keys) -> refresh.ifAvailable(SecurityRefresh::run));
	}

	// A refreshed service may have another class, with other annotations
	@Bean
	ApplicationListener<RefreshScopeRefreshedEvent> rpcSecurityOfScope(
			@Qualifier("rpcSecurityOfEnvironment") RefreshListener listener) {
		return (refreshed) -> listener.changed(Set.of());
	}

}
