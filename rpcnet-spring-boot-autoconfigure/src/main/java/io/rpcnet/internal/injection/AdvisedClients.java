package io.rpcnet.internal.injection;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInterceptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.resilience.retry.AbstractRetryInterceptor;

import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.proxy.ClientHandler;

/**
 * Adds {@link CallerAdvice} and {@link ThreadCallerAdvice} to typed clients that have
 * other advice, and wraps their cache advice in {@link ClientCacheAdvice}. Warns about
 * retry advice that has no effect. Must follow the post-processors that add advice.
 *
 * @param beans contains the beans that cache annotations name
 * @param warnings receives the warnings about contracts
 */
public record AdvisedClients(BeanFactory beans, StartupWarnings warnings) implements BeanPostProcessor {

	private static final Logger logger = LoggerFactory.getLogger(AdvisedClients.class);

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
			checkRetryAdvice(each, client, target.getClass());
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

	private void checkRetryAdvice(Advised proxy, ClientHandler client, Class<?> type) {
		Set<String> routes = new TreeSet<>();
		String contract = "";
		for (Method declared : type.getInterfaces()[0].getMethods()) {
			ClientMethod method = client.find(declared);
			if (method != null && !method.contractMethod().result().style().isRetriedBySpring()
					&& Stream.of(proxy.getAdvisors()).anyMatch((advisor) -> retries(advisor, declared, type))) {
				routes.add(method.contractMethod().route());
				contract = method.contractMethod().service();
			}
		}
		if (!routes.isEmpty()) {
			this.warnings.report(StartupWarning.INEFFECTIVE_ANNOTATION, contract, logger,
					("@Retryable has no effect on calls to %s, because Spring retries neither futures nor suspend functions. "
							+ "Use RpcNet's own retries, with @RpcMethod(idempotent = true) and 'rpcnet.client.retry', "
							+ "or return a Mono")
						.formatted(routes));
		}
	}

	private static boolean retries(Advisor advisor, Method method, Class<?> type) {
		return advisor.getAdvice() instanceof AbstractRetryInterceptor && advisor instanceof PointcutAdvisor selective
				&& selective.getPointcut().getMethodMatcher().matches(method, type);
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
