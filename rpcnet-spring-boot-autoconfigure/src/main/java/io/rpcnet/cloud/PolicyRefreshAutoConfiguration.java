package io.rpcnet.cloud;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

import io.rpcnet.internal.policy.ClientRuntime;

/**
 * Auto-configuration that applies changed timeouts, retries and concurrency limits when
 * Spring Cloud refreshes the application.
 *
 * @since 0.1.0
 */
@AutoConfiguration(afterName = "io.rpcnet.client.RpcClientAutoConfiguration")
@ConditionalOnClass(EnvironmentChangeEvent.class)
@ConditionalOnBean(value = ClientRuntime.class, search = SearchStrategy.CURRENT)
public final class PolicyRefreshAutoConfiguration {

	@Bean
	@Lazy(false)
	ApplicationListener<EnvironmentChangeEvent> rpcPolicyRefresh(ClientRuntime runtime) {
		runtime.policies().expectRefresh();
		return (changed) -> runtime.policies().refresh();
	}

}
