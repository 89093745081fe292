package io.rpcnet.internal.export;

import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about services that are not exported: the return type of their {@code @Bean}
 * method does not show that they are services, or they were registered too late to start
 * the listener.
 *
 * @param serving whether the application exports services at all
 * @param exported whether a bean is a service that can be called
 */
public record HiddenServices(ConfigurableListableBeanFactory beans, boolean serving, Predicate<Object> exported) {

	private static final Logger logger = LoggerFactory.getLogger(HiddenServices.class);

	public void check() {
		for (String name : this.beans.getBeanDefinitionNames()) {
			BeanDefinition definition = this.beans.getBeanDefinition(name);
			boolean hasFactory = definition.getFactoryMethodName() != null;
			Object bean = ((hasFactory || !this.serving) && !isOfSpring(definition)) ? this.beans.getSingleton(name)
					: null;
			if (bean != null && FactoryMethodServices.isService(AopUtils.getTargetClass(bean))
					&& !this.exported.test(bean)) {
				warn(name, AopUtils.getTargetClass(bean), definition.getFactoryMethodName());
			}
		}
	}

	private static void warn(String name, Class<?> type, @Nullable String factoryMethod) {
		if (factoryMethod == null) {
			StartupWarning.HIDDEN_SERVICE.reportFor(type.getName(), logger,
					"The service '{}' cannot be called: the application has no RPC listener. "
							+ "If a post-processor registers the bean, set 'rpcnet.server.enabled=true'",
					name);
			return;
		}
		StartupWarning.HIDDEN_SERVICE.reportFor(type.getName(), logger,
				"The service '{}' cannot be called: {} has @RpcService, but the method '{}' "
						+ "that creates it returns another type. Also put @RpcService on that method, "
						+ "or declare the class as its return type",
				name, type.getName(), factoryMethod);
	}

	// Checking Boot's beans, which are nearly all, would add 3 ms to each startup
	private static boolean isOfSpring(BeanDefinition definition) {
		String source = (definition.getFactoryMethodName() != null) ? definition.getFactoryBeanName()
				: definition.getBeanClassName();
		return source != null && Contract.isOfFramework(source);
	}

}
