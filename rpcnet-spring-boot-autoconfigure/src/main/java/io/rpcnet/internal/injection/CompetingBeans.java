package io.rpcnet.internal.injection;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.client.RpcClientProperties.Protocol;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Handles the other beans that have the type of a contract: HTTP clients are switched,
 * collections get only these beans, and a warning names each that hides a client by
 * accident.
 */
public final class CompetingBeans implements BeanFactoryPostProcessor, SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(CompetingBeans.class);

	private final ConfigurableListableBeanFactory beans;

	private final List<String> injectedByType;

	private final ContractProtocols protocols;

	private final SwitchedClients switched = new SwitchedClients();

	private final ProtocolSwitch protocolSwitch;

	/**
	 * Create an instance.
	 * @param injectedByType the class names of the contracts that are not only injected
	 * with {@code @RpcClient}
	 */
	public CompetingBeans(List<String> injectedByType, ConfigurableListableBeanFactory beans) {
		this.injectedByType = injectedByType;
		this.beans = beans;
		this.protocols = ContractProtocols.read(InjectionPointScanner.environment(beans));
		this.protocolSwitch = new ProtocolSwitch(beans, this.protocols, this.switched);
	}

	/** Return the names of the beans that compete with the client bean of a contract. */
	static List<String> of(Class<?> contract, ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanNamesForType(contract, true, false))
			.filter((name) -> !ImportedContract.isClientBean(name) && beans.containsBeanDefinition(name)
					&& beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
					&& definition.isAutowireCandidate() && definition.isDefaultCandidate())
			.toList();
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		// Unlike a bean, it then precedes all ordered post-processors
		beans.addBeanPostProcessor(this.protocolSwitch);
		if (this.protocols.areSet()) {
			beans.registerSingleton(SwitchedClients.BEAN, this.switched);
		}
		if (beans instanceof DefaultListableBeanFactory factory) {
			factory.setAutowireCandidateResolver(
					new CollectionCandidates(factory.getAutowireCandidateResolver(), factory));
		}
	}

	@Override
	public void afterSingletonsInstantiated() {
		for (String name : this.injectedByType) {
			Class<?> contract = ClassUtils.resolveClassName(name, this.beans.getBeanClassLoader());
			List<String> others = of(contract, this.beans);
			if (this.protocols.of(contract) == Protocol.RPC) {
				// A Feign client that nothing has injected yet must also be reviewed
				others.stream().filter(this.beans::containsSingleton).forEach(this.beans::getBean);
			}
			if (this.protocols.of(contract) != Protocol.HTTP) {
				warnIfHidden(contract, others);
			}
			else if (others.isEmpty()) {
				throw new FailureAnalyzedException(
						"'%s' is 'http', but no bean is an HTTP client of %s."
							.formatted(ContractProtocols.key(contract), name),
						"Enable its Feign or HTTP service client, or remove the property.");
			}
		}
	}

	private void warnIfHidden(Class<?> contract, List<String> others) {
		List<String> primary = others.stream()
			.filter((name) -> this.beans.getMergedBeanDefinition(name).isPrimary())
			.toList();
		List<String> injected = primary.isEmpty() ? others : primary;
		if (!injected.isEmpty() && injected.stream().noneMatch((name) -> isIntended(name, contract))) {
			StartupWarning.HIDDEN_CLIENT.reportFor(Contract.nameOf(contract), logger,
					"The bean '{}' is injected instead of the RPC client of {}. If it is a Feign or HTTP service client, set '{}' to 'rpc' or 'http'. "
							+ "If it is a fallback, declare an RpcFallback bean in its place. Otherwise, remove it, or inject the client with @RpcClient instead of importing it",
					String.join("' or '", injected), contract.getName(), ContractProtocols.key(contract));
		}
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
		return InjectedClient.isMock(this.beans.getBean(name)) || this.protocolSwitch.hasSwitched(name)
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
