package io.rpcnet.internal.injection;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.client.RpcClientProperties.Protocol;
import io.rpcnet.internal.client.ClientFallback;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.DefaultMethods;
import io.rpcnet.internal.contract.Signatures;
import io.rpcnet.internal.proxy.ClientHandler;

/**
 * Replaces the HTTP clients of contracts whose protocol is {@code rpc}. The beans keep
 * their names, types and qualifiers, so that no injection point changes. It runs before
 * the post-processors that add advice or spies, which therefore apply to both protocols.
 */
final class ProtocolSwitch implements BeanPostProcessor {

	private final ConfigurableListableBeanFactory beans;

	private final ContractProtocols protocols;

	private final SwitchedClients review;

	ProtocolSwitch(ConfigurableListableBeanFactory beans, ContractProtocols protocols, SwitchedClients review) {
		this.beans = beans;
		this.protocols = protocols;
		this.review = review;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!Proxy.isProxyClass(bean.getClass())) {
			return bean;
		}
		List<Class<?>> contracts = this.protocols.contractsOf(bean.getClass())
			.filter((contract) -> this.protocols.of(contract) == Protocol.RPC)
			.toList();
		if (contracts.isEmpty() || !isHttpClient(bean)) {
			return bean;
		}
		Class<?>[] interfaces = AopProxyUtils.proxiedUserInterfaces(bean);
		Map<Method, Target> targets = new HashMap<>();
		for (Class<?> contract : contracts) {
			Object client = RpcClientFactoryBean.require(this.beans.getBeanProvider(RpcClientFactory.class), contract)
				.create(contract);
			Stream.of(interfaces).forEach((type) -> route(type, contract, client, targets));
			this.review.add(new SwitchedClients.Client(name, interfaces[0], contract));
			LoggerFactory.getLogger(ProtocolSwitch.class)
				.info("The HTTP client '{}' calls '{}' over RPC{}", name, Contract.nameOf(contract),
						name.contains("#") ? ". The client that HttpServiceProxyRegistry returns stays on HTTP" : "");
		}

		return Proxy.newProxyInstance(bean.getClass().getClassLoader(), interfaces, new Router(bean, targets));
	}

	// Circuit breakers give Feign's proxies handlers of their own
	private static boolean isHttpClient(Object proxy) {
		if (proxy instanceof Advised advised) {
			return Stream.of(advised.getAdvisors())
				.anyMatch((advisor) -> advisor.getAdvice()
					.getClass()
					.getName()
					.startsWith("org.springframework.web.service.invoker."));
		}
		String handler = Proxy.getInvocationHandler(proxy).getClass().getName();
		return handler.startsWith("feign.") || (!handler.startsWith("io.rpcnet.internal.")
				&& FeignClients.annotation(proxy.getClass()).isPresent());
	}

	// The HTTP interface may redeclare the methods, in order to annotate them
	private static void route(Class<?> type, Class<?> contract, Object client, Map<Method, Target> targets) {
		for (Method method : type.getMethods()) {
			Stream.of(contract.getMethods())
				.filter((remote) -> !remote.isDefault() && Signatures.match(remote, method, type))
				.forEach((remote) -> targets.putIfAbsent(method, new Target(client, remote)));
		}
	}

	private record Target(Object client, Method method) {

		@Nullable Object invoke(@Nullable Object[] arguments) throws Throwable {
			// AopUtils would start another coroutine for a suspend function
			ReflectionUtils.makeAccessible(this.method);
			try {
				return this.method.invoke(this.client, arguments);
			}
			catch (InvocationTargetException ex) {
				throw ex.getTargetException();
			}
		}

	}

	/** Leaves the methods that belong to no switched contract on HTTP. */
	private record Router(Object http, Map<Method, Target> targets) implements ClientHandler {

		@Override
		public @Nullable ClientMethod find(Method method) {
			Target target = method.isDefault() ? null : this.targets.get(method);
			ClientHandler client = (target != null) ? ClientHandler.of(target.client()) : null;
			return (target != null && client != null) ? client.find(target.method()) : null;
		}

		@Override
		public @Nullable ClientFallback fallback(Method method) {
			Target target = this.targets.get(method);
			ClientHandler client = (target != null) ? ClientHandler.of(target.client()) : null;
			return (client != null) ? client.fallback(method) : null;
		}

		@Override
		public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
				throws Throwable {
			@Nullable Object[] given = (arguments != null) ? arguments : new Object[0];
			if (ReflectionUtils.isEqualsMethod(method)) {
				return proxy == given[0];
			}
			if (method.isDefault()) {
				return DefaultMethods.invoke(proxy, method, given);
			}
			Target target = this.targets.get(method);
			return ((target != null) ? target : new Target(this.http, method)).invoke(given);
		}

	}

}
