package io.rpcnet.transport;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.internal.thread.JvmKeeper;

/**
 * Keeps the JVM of a worker alive if DevTools restarts the application while a compiler
 * has removed its services or properties. Such a restart succeeds without an RPC
 * listener, so the JVM would exit before the next one.
 */
final class DevToolsRestartListener implements ApplicationListener<ApplicationReadyEvent> {

	private static final Logger logger = LoggerFactory.getLogger(DevToolsRestartListener.class);

	private static final String RESTART_LOADER = "org.springframework.boot.devtools.restart.classloader.RestartClassLoader";

	/** The main classes that have had a listener. DevTools does not reload jars. */
	private static final Set<String> servers = ConcurrentHashMap.newKeySet();

	@Override
	public void onApplicationEvent(ApplicationReadyEvent ready) {
		ConfigurableApplicationContext context = ready.getApplicationContext();
		ClassLoader loader = context.getClassLoader();
		// Spring Cloud's auxiliary contexts have no auto-configuration
		if (loader == null || !loader.getClass().getName().equals(RESTART_LOADER)
				|| !context.containsLocalBean(TransportAutoConfiguration.class.getName())) {
			return;
		}
		String application = String.valueOf(ready.getSpringApplication().getMainApplicationClass());
		if (context.getBeanNamesForType(RpcServer.class, false, false).length > 0) {
			servers.add(application);
		}
		else if (servers.contains(application)
				&& context.getBeanFactory() instanceof DefaultSingletonBeanRegistry beans) {
			logger
				.warn("DevTools has restarted the application without its RPC services. Waiting for the next restart");
			beans.registerDisposableBean(getClass().getName(), new JvmKeeper()::release);
		}
	}

}
