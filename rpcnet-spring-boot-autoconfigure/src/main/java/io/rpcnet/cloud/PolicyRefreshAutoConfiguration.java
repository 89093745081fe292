package io.rpcnet.cloud;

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
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

import io.rpcnet.internal.policy.CallPolicies;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.wiring.CallPoliciesFactory;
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
	ApplicationListener<EnvironmentChangeEvent> rpcPolicyRefresh(ClientRuntime runtime) {
		return refreshing(runtime.policies());
	}

	// A provider has its new properties after the rebinder has handled the first event,
	// or, in the refresh scope, at the second one. The rebinder has the lowest
	// precedence, so only a listener that is created after it also runs after it
	@Bean
	@Lazy(false)
	@ConditionalOnBean(value = ClientRuntime.class, search = SearchStrategy.CURRENT)
	ApplicationListener<ApplicationEvent> rpcTokenRefresh(ObjectProvider<ClientRuntime> runtime,
			List<ConfigurationPropertiesRebinder> createdFirst) {
		return (event) -> {
			if (event instanceof EnvironmentChangeEvent || event instanceof RefreshScopeRefreshedEvent) {
				runtime.getObject().refreshTokens();
			}
		};
	}

	private static ApplicationListener<EnvironmentChangeEvent> refreshing(CallPolicies policies) {
		policies.expectRefresh();
		return (changed) -> policies.refresh();
	}

	/**
	 * For a server that excludes the auto-configuration of clients.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBean(value = RouteTable.class, search = SearchStrategy.CURRENT)
	@ConditionalOnMissingBean(value = ClientRuntime.class, search = SearchStrategy.CURRENT)
	static class WithoutClients {

		@Bean
		CallPolicies rpcServerPolicies(ConfigurableApplicationContext application) {
			return CallPoliciesFactory.create(application, null);
		}

		@Bean
		@Lazy(false)
		ApplicationListener<EnvironmentChangeEvent> rpcServerPolicyRefresh(CallPolicies policies) {
			return refreshing(policies);
		}

	}

}
