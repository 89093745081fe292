package io.rpcnet.service;

import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.event.ContextRefreshedEvent;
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
public final class HiddenServicesAutoConfiguration
		implements SmartInitializingSingleton, ApplicationListener<ContextRefreshedEvent> {

	/** Injected with a setter, because the constructor is public API. */
	private @Nullable ConfigurableListableBeanFactory beans;

	@Autowired
	void setBeanFactory(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		ConfigurableListableBeanFactory factory = Objects.requireNonNull(this.beans);
		RouteTable routes = factory.getBeanProvider(RouteTable.class).getIfAvailable();
		new HiddenServices(factory, routes != null, (bean) -> routes != null && routes.leadsTo(bean)).check();
	}

	// Also receives the events of child contexts, which may have no auto-configuration
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (event.getApplicationContext() instanceof ConfigurableApplicationContext context
				&& context.getParent() != null) {
			new ChildContextServices(context).check();
		}
	}

	// A warning may have to fail the startup
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	static final class OnPossibleServer extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			ConditionOutcome configured = OnRpcServerCondition.byProperties(context.getEnvironment());
			return (configured != null) ? configured : ConditionOutcome.match("the properties allow services");
		}

	}

}
