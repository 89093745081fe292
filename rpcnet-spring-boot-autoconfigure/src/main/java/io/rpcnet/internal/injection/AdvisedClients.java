package io.rpcnet.internal.injection;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.aopalliance.aop.Advice;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.interceptor.CacheAspectSupport;

import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.export.CallerCacheKeys;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.proxy.ClientHandler;

/**
 * Adds {@link CallerAdvice} and {@link ThreadCallerAdvice} to typed clients that have
 * other advice, and checks their cache keys. Must follow the post-processors that add
 * advice.
 */
public record AdvisedClients(StartupWarnings warnings) implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		List<Advice> advice = new ArrayList<>();
		Object target = bean;
		while (target instanceof Advised proxy) {
			Stream.of(proxy.getAdvisors()).map(Advisor::getAdvice).forEach(advice::add);
			target = AopProxyUtils.getSingletonTarget(target);
		}
		ClientHandler client = (target != null) ? ClientHandler.of(target) : null;
		if (target == null || client == null || !(bean instanceof Advised proxy)
				|| advice.stream().anyMatch(CallerAdvice.class::isInstance)) {
			return bean;
		}
		Object unadvised = target;
		for (Advice each : advice) {
			if (each instanceof CacheAspectSupport caching) {
				this.warnings
					.run(() -> CallerCacheKeys.checkClient(methods(unadvised, client), unadvised.getClass(), caching));
			}
		}
		// Without the advice, a retry that loses its caller logs a warning
		if (!proxy.isFrozen()) {
			proxy.addAdvice(0, new CallerAdvice(client));
			proxy.addAdvice(new ThreadCallerAdvice(client));
		}
		return bean;
	}

	private static List<ContractMethod> methods(Object target, ClientHandler client) {
		return Stream.of(target.getClass().getInterfaces())
			.flatMap((type) -> Stream.of(type.getMethods()))
			.flatMap((method) -> Stream.ofNullable(client.find(method)))
			.map(ClientMethod::contractMethod)
			.toList();
	}

}
