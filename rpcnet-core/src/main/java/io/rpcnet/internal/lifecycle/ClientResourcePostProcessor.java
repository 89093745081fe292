package io.rpcnet.internal.lifecycle;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Closes each {@link ClientResource} after all other beans have been destroyed.
 * <p>
 * Any bean may make calls or wait for them while it is destroyed, even one that does not
 * depend on a client, such as an executor that awaits its tasks. Declaring dependencies
 * would change the order in which the application's own beans are destroyed. This class
 * therefore takes over the destruction of the resources from Spring.
 */
final class ClientResourcePostProcessor implements MergedBeanDefinitionPostProcessor, DisposableBean {

	private static final Logger logger = LoggerFactory.getLogger(ClientResourcePostProcessor.class);

	/** The newest is first, because it may use the older ones while it closes. */
	private final Deque<ClientResource> resources = new ConcurrentLinkedDeque<>();

	private final Deque<OutgoingCalls> callers = new ConcurrentLinkedDeque<>();

	private ClientResourcePostProcessor() {
	}

	/**
	 * Register with a factory that has not created its regular beans yet. Spring destroys
	 * beans in the reverse order of their registration.
	 */
	static void register(ConfigurableListableBeanFactory beans) {
		if (beans instanceof DefaultSingletonBeanRegistry registry) {
			ClientResourcePostProcessor processor = new ClientResourcePostProcessor();
			beans.addBeanPostProcessor(processor);
			registry.registerDisposableBean(ClientResourcePostProcessor.class.getName(), processor);
		}
	}

	@Override
	public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String name) {
		if (ClientResource.class.isAssignableFrom(type)) {
			definition.registerExternallyManagedDestroyMethod("close");
		}
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof ClientResource resource) {
			this.resources.push(resource);
		}
		if (bean instanceof OutgoingCalls calls) {
			this.callers.add(calls);
		}
		return bean;
	}

	@Override
	public void destroy() {
		this.callers.forEach(OutgoingCalls::awaitOneWayCalls);
		while (!this.resources.isEmpty()) {
			ClientResource resource = this.resources.pop();
			try {
				resource.close();
			}
			catch (RuntimeException ex) {
				logger.warn("Failed to close {}", resource.getClass().getName(), ex);
			}
		}
	}

}
