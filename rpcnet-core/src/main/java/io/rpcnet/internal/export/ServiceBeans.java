package io.rpcnet.internal.export;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

import io.rpcnet.RpcService;

/**
 * Finds the service beans. {@link RpcService} stands on their class, on their
 * {@code @Bean} method, or on the class that this method creates.
 */
public final class ServiceBeans {

	private ServiceBeans() {
	}

	/**
	 * Return the service beans, each of them once. For a scoped service this is the
	 * proxy, because the target may be another one at the next call.
	 */
	public static List<ServiceBean> in(ConfigurableListableBeanFactory beans) {
		return Stream.concat(ServiceSearch.annotated(beans).stream(), FactoryMethodServices.in(beans))
			.map((name) -> ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name)
			.distinct()
			.map((name) -> service(name, beans))
			.filter(Objects::nonNull)
			.toList();
	}

	private static @Nullable ServiceBean service(String name, ConfigurableListableBeanFactory beans) {
		Object bean = beans.getBean(name);
		// The bean of a method that returned null equals null
		return Objects.equals(bean, null) ? null
				: new ServiceBean(name, bean, () -> new ServiceTypes(beans).of(name, bean), factory(name, beans));
	}

	static @Nullable Method factory(String name, ConfigurableListableBeanFactory beans) {
		String target = ScopedProxyUtils.getTargetBeanName(name);
		String made = beans.containsBeanDefinition(target) ? target : name;
		return (beans.containsBeanDefinition(made)
				&& beans.getMergedBeanDefinition(made) instanceof RootBeanDefinition definition)
						? definition.getResolvedFactoryMethod() : null;
	}

}
