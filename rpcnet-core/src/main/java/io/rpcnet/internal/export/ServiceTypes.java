package io.rpcnet.internal.export;

import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.target.AbstractBeanFactoryBasedTargetSource;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Finds the class of a service behind its proxies. Access rules may stand on this class,
 * whatever type its {@code @Bean} method returns.
 *
 * @param beans the beans of the application
 */
record ServiceTypes(ConfigurableListableBeanFactory beans) {

	/**
	 * Return the class of a service. Creates the target of a scoped proxy if its class is
	 * not known without it.
	 * @param bean the bean, or the target of one of its proxies
	 * @throws FailureAnalyzedException if the class cannot be known at startup
	 */
	Class<?> of(String name, Object bean) {
		if (bean instanceof Advised proxy) {
			Class<?> declared = declaredType(proxy.getTargetSource());
			return (declared != null) ? declared : typeOfTarget(name, proxy.getTargetSource());
		}
		// An opaque proxy does not reveal its target
		Class<?> hidden = Proxy.isProxyClass(bean.getClass()) ? AutoProxyUtils.determineTargetClass(this.beans, name)
				: null;
		return (hidden != null) ? hidden : ClassUtils.getUserClass(bean);
	}

	// Only a factory method can return another class than the declared one
	private @Nullable Class<?> declaredType(TargetSource source) {
		if (source instanceof AbstractBeanFactoryBasedTargetSource beanSource) {
			String target = beanSource.getTargetBeanName();
			BeanDefinition definition = this.beans.containsBeanDefinition(target)
					? this.beans.getMergedBeanDefinition(target) : null;
			if (definition != null && definition.getFactoryMethodName() == null && !this.beans.isFactoryBean(target)) {
				return this.beans.getType(target);
			}
		}
		return null;
	}

	private Class<?> typeOfTarget(String name, TargetSource source) {
		try {
			Object target = source.getTarget();
			Assert.state(target != null, "The target source has no target");
			try {
				return of(name, target);
			}
			finally {
				source.releaseTarget(target);
			}
		}
		catch (FailureAnalyzedException ex) {
			throw ex;
		}
		catch (Exception ex) {
			return targetClass(name, source, ex);
		}
	}

	private static Class<?> targetClass(String name, TargetSource source, Exception cause) {
		Class<?> type = source.getTargetClass();
		if (type != null && !Modifier.isAbstract(type.getModifiers())) {
			return type;
		}
		throw new FailureAnalyzedException(
				"The class of the service '%s' is unknown, because its proxy has no target at startup. Its @RequiresPermission would be ignored."
					.formatted(name),
				"Declare the service class as the return type of the @Bean method, not '%s'."
					.formatted((type != null) ? type.getName() : "Object"),
				cause);
	}

}
