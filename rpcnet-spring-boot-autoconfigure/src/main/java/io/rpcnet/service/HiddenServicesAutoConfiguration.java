package io.rpcnet.service;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.rpcnet.internal.condition.OnRpcServerCondition;
import io.rpcnet.internal.export.HiddenServices;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Auto-configuration of the warning about services that are not exported. Not applied if
 * this node is configured to export no services.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@Conditional(HiddenServicesAutoConfiguration.OnPossibleServer.class)
public final class HiddenServicesAutoConfiguration {

	@Bean
	HiddenServices rpcHiddenServices(ConfigurableListableBeanFactory beans, ObjectProvider<RouteTable> routes) {
		return new HiddenServices(beans, () -> routes.getIfAvailable() != null, (bean) -> {
			RouteTable table = routes.getIfAvailable();
			return table != null && table.leadsTo(bean);
		});
	}

	static final class OnPossibleServer extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			ConditionOutcome configured = OnRpcServerCondition.byProperties(context.getEnvironment());
			return (configured != null) ? configured : ConditionOutcome.match("the properties allow services");
		}

	}

}
