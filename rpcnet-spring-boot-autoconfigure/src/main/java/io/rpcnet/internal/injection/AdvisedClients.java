package io.rpcnet.internal.injection;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.interceptor.CacheInterceptor;

import io.rpcnet.internal.proxy.ClientHandler;

/**
 * Adds {@link CallerAdvice} and {@link ThreadCallerAdvice} to typed clients that have
 * other advice, and wraps their cache advice in {@link ClientCacheAdvice}. Must follow
 * the post-processors that add advice.
 *
 * @param beans contains the beans that cache annotations name
 */
public record AdvisedClients(BeanFactory beans) implements BeanPostProcessor {

	private static final String JCACHE = "org.springframework.cache.jcache.interceptor.JCacheInterceptor";

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		List<Advised> proxies = new ArrayList<>();
		Object target = bean;
		while (target instanceof Advised proxy) {
			proxies.add(proxy);
			target = AopProxyUtils.getSingletonTarget(target);
		}
		ClientHandler client = (target != null) ? ClientHandler.of(target) : null;
		if (target == null || client == null || !(bean instanceof Advised proxy)
				|| proxies.stream().anyMatch(AdvisedClients::hasCallerAdvice)) {
			return bean;
		}
		for (Advised each : proxies) {
			wrapCacheAdvice(each, client, target.getClass());
		}
		// Without the advice, a retry that loses its caller logs a warning
		if (!proxy.isFrozen()) {
			proxy.addAdvice(0, new CallerAdvice(client));
			proxy.addAdvice(new ThreadCallerAdvice(client));
		}
		return bean;
	}

	private static boolean hasCallerAdvice(Advised proxy) {
		return Stream.of(proxy.getAdvisors()).map(Advisor::getAdvice).anyMatch(CallerAdvice.class::isInstance);
	}

	private void wrapCacheAdvice(Advised proxy, ClientHandler client, Class<?> type) {
		for (Advisor advisor : proxy.getAdvisors()) {
			if (!proxy.isFrozen() && advisor instanceof PointcutAdvisor selective
					&& advisor.getAdvice() instanceof MethodInterceptor shared
					&& (shared instanceof CacheInterceptor || shared.getClass().getName().equals(JCACHE))) {
				proxy.replaceAdvisor(advisor, new DefaultPointcutAdvisor(selective.getPointcut(),
						new ClientCacheAdvice(shared, client, type, this.beans)));
			}
		}
	}

}
