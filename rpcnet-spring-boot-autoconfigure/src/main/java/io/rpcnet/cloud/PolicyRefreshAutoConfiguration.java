package io.rpcnet.cloud;

import java.time.Instant;
import java.util.List;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.SmartApplicationListener;

import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.policy.CallPolicies;
import io.rpcnet.internal.security.review.SecurityRefresh;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.wiring.ClientRuntime;

/**
 * Auto-configuration that applies changed timeouts, retries, concurrency limits and
 * tokens when Spring Cloud refreshes the application.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
		afterName = { "io.rpcnet.client.RpcClientAutoConfiguration", "io.rpcnet.service.RpcServiceAutoConfiguration" })
@ConditionalOnClass(EnvironmentChangeEvent.class)
public final class PolicyRefreshAutoConfiguration {

	@Bean
	@Lazy(false)
	@ConditionalOnBean(value = ClientRuntime.class, search = SearchStrategy.CURRENT)
	RefreshListener rpcPolicyRefresh(ClientRuntime runtime) {
		return refreshing(runtime.policies());
	}

	// Spring Cloud publishes no event after rebinding, and its rebinder has the lowest
	// precedence. Injecting the rebinder registers this listener after it
	@Bean(defaultCandidate = false)
	@Lazy(false)
	@ConditionalOnBean(value = ClientRuntime.class, search = SearchStrategy.CURRENT)
	SmartApplicationListener rpcTokenRefresh(ObjectProvider<ClientRuntime> runtime,
			List<ConfigurationPropertiesRebinder> createdFirst) {
		return new TokenRefresh(runtime);
	}

	private static RefreshListener refreshing(CallPolicies policies) {
		policies.expectRefresh();
		return new RefreshListener(policies::refresh);
	}

	/**
	 * Requests the tokens again once their providers have the new properties: after
	 * rebinding, or after the refresh scope has been cleared.
	 *
	 * @param runtime holds the tokens
	 */
	private record TokenRefresh(ObjectProvider<ClientRuntime> runtime) implements SmartApplicationListener {

		@Override
		public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
			return EnvironmentChangeEvent.class.isAssignableFrom(type)
					|| RefreshScopeRefreshedEvent.class.isAssignableFrom(type);
		}

		@Override
		public void onApplicationEvent(ApplicationEvent event) {
			this.runtime.getObject().refreshTokens();
		}

	}

	/**
	 * For a server that excludes the auto-configuration of clients.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBean(value = RouteTable.class, search = SearchStrategy.CURRENT)
	@ConditionalOnMissingBean(value = ClientRuntime.class, search = SearchStrategy.CURRENT)
	static class WithoutClients {

		@Bean
		CallPolicies rpcServerPolicies(ApplicationContext application, ObjectProvider<RouteTable> routes,
				ObjectProvider<RequestLimits> limits, ObjectProvider<RouteForwarder> forwarder,
				ObjectProvider<SecurityRefresh> security, ObjectProvider<AuditTrail> audit) {
			return new CallPolicies(application.getEnvironment(), Instant.ofEpochMilli(application.getStartupDate()),
					null, new CallPolicies.Server(routes, limits, forwarder, true), security, audit);
		}

		@Bean
		@Lazy(false)
		RefreshListener rpcServerPolicyRefresh(CallPolicies policies) {
			return refreshing(policies);
		}

	}

}
