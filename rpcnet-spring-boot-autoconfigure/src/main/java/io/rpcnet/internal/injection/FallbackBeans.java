package io.rpcnet.internal.injection;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.ResolvableType;

import io.rpcnet.RpcContract;
import io.rpcnet.client.RpcFallback;
import io.rpcnet.internal.client.ClientFallback;
import io.rpcnet.internal.lifecycle.DeferredBeans;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.settings.OwnBeans;

/**
 * Finds the {@link RpcFallback} beans of contracts.
 */
public final class FallbackBeans {

	private FallbackBeans() {
	}

	/**
	 * Find the fallback of a contract, without creating it. It may also be declared for
	 * the interface of an HTTP client that extends the contract.
	 * @return the fallback, or null if there is none
	 */
	public static @Nullable ClientFallback find(Class<?> contract, ConfigurableListableBeanFactory beans,
			DeferredBeans deferred) {
		String name = findName(contract, beans);
		if (name == null) {
			warnOfParentFallbacks(contract, beans);
		}
		return (name != null)
				? new ClientFallback(deferred.<RpcFallback<?>>keep(name, () -> beans.getBean(name, RpcFallback.class)))
				: null;
	}

	// An annotated parent is a contract of its own, such as the previous version
	private static void warnOfParentFallbacks(Class<?> contract, ConfigurableListableBeanFactory beans) {
		for (String name : beans.getBeanNamesForType(RpcFallback.class, true, false)) {
			Class<?> type = contractOf(name, beans);
			if (!ScopedProxyUtils.isScopedTarget(name) && type.isAssignableFrom(contract)
					&& !type.isAnnotationPresent(RpcContract.class)) {
				StartupWarnings.of(beans.getBeanProvider(StartupWarnings.class))
					.report(StartupWarning.INEFFECTIVE_PROPERTY, name, LoggerFactory.getLogger(FallbackBeans.class),
							"The fallback '%s' of %s does not apply to its subinterface. Declare an RpcFallback<%s>"
								.formatted(name, type.getName(), contract.getSimpleName()));
			}
		}
	}

	public static @Nullable String findName(Class<?> contract, ConfigurableListableBeanFactory beans) {
		Stream.of(beans.getBeanNamesForType(RpcFallback.class, true, false))
			.forEach((name) -> requireContract(name, beans));
		List<String> found = OwnBeans.find(beans, (context) -> namesFor(contract, context));
		if (found.size() > 1) {
			throw new FailureAnalyzedException(
					"The beans %s are all an RpcFallback of %s.".formatted(found, contract.getName()),
					"Keep one fallback for each contract.");
		}
		return found.isEmpty() ? null : found.get(0);
	}

	private static List<String> namesFor(Class<?> contract, ConfigurableListableBeanFactory beans) {
		Map<String, Class<?>> found = new TreeMap<>();
		for (String name : beans.getBeanNamesForType(RpcFallback.class, true, false)) {
			Class<?> type = ScopedProxyUtils.isScopedTarget(name) ? Object.class : contractOf(name, beans);
			if (type == contract || (contract.isAssignableFrom(type) && !type.isAnnotationPresent(RpcContract.class))) {
				found.put(name, type);
			}
		}
		if (found.containsValue(contract)) {
			found.values().retainAll(Set.of(contract));
		}
		return List.copyOf(found.keySet());
	}

	private static void requireContract(String name, ConfigurableListableBeanFactory beans) {
		if (!ScopedProxyUtils.isScopedTarget(name) && contractOf(name, beans) == Object.class) {
			throw new FailureAnalyzedException("The RpcFallback bean '%s' does not name its contract.".formatted(name),
					"Declare its type with the contract, as in RpcFallback<Stock>.");
		}
	}

	private static Class<?> contractOf(String name, ConfigurableListableBeanFactory beans) {
		return Stream
			.concat(Stream.of(name, ScopedProxyUtils.getTargetBeanName(name))
				.filter(beans::containsBeanDefinition)
				.map((defined) -> beans.getMergedBeanDefinition(defined).getResolvableType()),
					Stream.of(ResolvableType.forClass(beans.getType(name, false))))
			.<Class<?>>map((type) -> type.as(RpcFallback.class).getGeneric().toClass())
			.filter((type) -> type != Object.class)
			.findFirst()
			.orElse(Object.class);
	}

}
