package io.rpcnet.internal.check.service;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;

import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.internal.injection.CompetingBeans;
import io.rpcnet.internal.injection.ContractProtocols;
import io.rpcnet.internal.injection.InjectedClient;
import io.rpcnet.internal.injection.InjectionPointScanner;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about beans that are injected instead of a typed client by accident.
 *
 * @param competing knows the contracts that are injected by type
 * @param beans the beans of the application
 */
record HiddenClients(CompetingBeans competing, ConfigurableListableBeanFactory beans) implements StartupCheck {

	private static final String MESSAGE = "The bean '%s' is injected instead of the RPC client of %s. If it is a Feign or HTTP service client, set '%s' to 'rpc' or 'http'. "
			+ "If it is a fallback, declare an RpcFallback bean in its place. Otherwise, remove it, or inject the client with @RpcClient instead of importing it";

	@Override
	public List<Finding> check(ApplicationView application) {
		return this.competing.calledByRpc().flatMap(this::find).toList();
	}

	private Stream<Finding> find(Class<?> contract) {
		List<String> others = CompetingBeans.of(contract, this.beans);
		List<String> primary = others.stream()
			.filter((name) -> this.beans.getMergedBeanDefinition(name).isPrimary())
			.toList();
		List<String> injected = primary.isEmpty() ? others : primary;
		if (injected.isEmpty() || injected.stream().anyMatch((name) -> isIntended(name, contract))) {
			return Stream.empty();
		}
		return Stream.of(Finding.warning(StartupWarning.HIDDEN_CLIENT, Contract.nameOf(contract), MESSAGE
			.formatted(String.join("' or '", injected), contract.getName(), ContractProtocols.key(contract))));
	}

	// A local service, a mock, a switched client, or a decorator of a client
	private boolean isIntended(String name, Class<?> contract) {
		if (InjectionPointScanner.injectedBy(name, this.beans).contains(contract)) {
			return true;
		}
		if (!this.beans.containsSingleton(name)) {
			return mayBeIntended(name, contract);
		}
		// getBean() switches a Feign client
		return InjectedClient.isMock(this.beans.getBean(name)) || this.competing.hasSwitched(name)
				|| this.beans.findAnnotationOnBean(name, RpcService.class) != null
				|| Stream.of(this.beans.getDependenciesForBean(name))
					.filter(this.beans::containsBean)
					.anyMatch((used) -> this.beans.isTypeMatch(used, contract)
							|| this.beans.isTypeMatch(used, RpcClientFactory.class));
	}

	// A lazy bean has no dependencies yet, but a decorator needs a field for its client
	private boolean mayBeIntended(String name, Class<?> contract) {
		Class<?> type = this.beans.getType(name, false);
		return type == null || Modifier.isAbstract(type.getModifiers())
				|| this.beans.findAnnotationOnBean(name, RpcService.class, false) != null
				|| Supertypes.classes(type)
					.flatMap((owner) -> Stream.of(owner.getDeclaredFields()))
					.anyMatch((field) -> mayHoldClient(ResolvableType.forField(field, type), contract));
	}

	private static boolean mayHoldClient(ResolvableType field, Class<?> contract) {
		return Stream.concat(Stream.of(field), Stream.of(field.getGenerics()))
			.map(ResolvableType::toClass)
			.anyMatch((held) -> held == RpcClientFactory.class || held.isAssignableFrom(contract)
					|| contract.isAssignableFrom(held));
	}

}
