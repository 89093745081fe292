package io.rpcnet.test;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;

/**
 * Removes Spring Boot's meters of SSL bundles. They read the files of all bundles at the
 * start, which may exist in production only.
 */
final class UnreadBundles implements BeanDefinitionRegistryPostProcessor {

	private static final String METERS = "sslMeterBinder";

	private static final String OWNER = "org.springframework.boot.micrometer.metrics.autoconfigure.ssl.SslMetricsAutoConfiguration";

	@Override
	public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry beans) {
		if (beans.containsBeanDefinition(METERS)
				&& OWNER.equals(beans.getBeanDefinition(METERS).getFactoryBeanName())) {
			beans.removeBeanDefinition(METERS);
		}
	}

}
