package io.rpcnet.internal.check.service;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.export.FactoryMethodServices;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Warns about services that are not exported: the return type of their {@code @Bean}
 * method does not show that they are services, or they were registered too late to start
 * the listener.
 */
final class HiddenServices implements StartupCheck {

	@Override
	public List<Finding> check(ApplicationView application) {
		ConfigurableListableBeanFactory beans = application.beans();
		// A child context may inherit the routes
		RouteTable routes = beans.getBeanProvider(RouteTable.class).getIfAvailable();
		List<Finding> findings = new ArrayList<>();
		for (String name : beans.getBeanDefinitionNames()) {
			BeanDefinition definition = beans.getBeanDefinition(name);
			boolean hasFactory = definition.getFactoryMethodName() != null;
			Object bean = ((hasFactory || routes == null) && !isOfSpring(definition)) ? beans.getSingleton(name) : null;
			if (bean != null && FactoryMethodServices.isService(AopUtils.getTargetClass(bean))
					&& (routes == null || !routes.leadsTo(bean))) {
				Class<?> type = AopUtils.getTargetClass(bean);
				findings.add(Finding.warning(StartupWarning.HIDDEN_SERVICE, type.getName(),
						"The service '%s' cannot be called: %s".formatted(name,
								reason(type, definition.getFactoryMethodName()))));
			}
		}
		return findings;
	}

	private static String reason(Class<?> type, @Nullable String factoryMethod) {
		if (factoryMethod == null) {
			return "the application has no RPC listener. If a post-processor registers the bean, set 'rpcnet.server.enabled=true'";
		}
		return "%s has @RpcService, but the method '%s' that creates it returns another type. Also put @RpcService on that method, or declare the class as its return type"
			.formatted(type.getName(), factoryMethod);
	}

	// Checking Boot's beans, which are nearly all, would add 3 ms to each startup
	private static boolean isOfSpring(BeanDefinition definition) {
		String source = (definition.getFactoryMethodName() != null) ? definition.getFactoryBeanName()
				: definition.getBeanClassName();
		return source != null && Contract.isOfFramework(source);
	}

}
