package io.rpcnet.internal.injection;

import java.util.List;
import java.util.stream.Stream;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.ClassUtils;

import io.rpcnet.client.RpcClientProperties.Protocol;

/**
 * Handles the other beans that have the type of a contract: HTTP clients are switched,
 * and collections get only these beans.
 */
public final class CompetingBeans implements BeanFactoryPostProcessor, SmartInitializingSingleton {

	/** The name of this bean, which exists only if there are such beans. */
	public static final String BEAN = "rpcCompetingBeans";

	private final ConfigurableListableBeanFactory beans;

	private final List<String> injectedByType;

	private final ContractProtocols protocols;

	private final SwitchedClients switched = new SwitchedClients();

	/**
	 * Create an instance.
	 * @param injectedByType the class names of the contracts that are not only injected
	 * with {@code @RpcClient}
	 */
	public CompetingBeans(List<String> injectedByType, ConfigurableListableBeanFactory beans) {
		this.injectedByType = injectedByType;
		this.beans = beans;
		this.protocols = ContractProtocols.read(InjectionPointScanner.environment(beans));

	}

	/** Return the names of the beans that compete with the client bean of a contract. */
	public static List<String> of(Class<?> contract, ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanNamesForType(contract, true, false))
			.filter((name) -> !ImportedContract.isClientBean(name) && beans.containsBeanDefinition(name)
					&& beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
					&& definition.isAutowireCandidate() && definition.isDefaultCandidate())
			.toList();
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		// Unlike a bean, it then precedes all ordered post-processors
		beans.addBeanPostProcessor(new ProtocolSwitch(beans, this.protocols, this.switched));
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
		for (Class<?> contract : contracts().toList()) {
			List<String> others = of(contract, this.beans);
			if (this.protocols.of(contract) == Protocol.RPC) {
				// A Feign client that nothing has injected yet must also be reviewed
				others.stream().filter(this.beans::containsSingleton).forEach(this.beans::getBean);
			}
			if (this.protocols.of(contract) == Protocol.HTTP && others.isEmpty()) {
				throw new FailureAnalyzedException(
						"'%s' is 'http', but no bean is an HTTP client of %s."
							.formatted(ContractProtocols.key(contract), contract.getName()),
						"Enable its Feign or HTTP service client, or remove the property.");
			}
		}
	}

	/** Return the contracts that are injected by type, unless they stay on HTTP. */
	public Stream<Class<?>> calledByRpc() {
		return contracts().filter((contract) -> this.protocols.of(contract) != Protocol.HTTP);
	}

	/** Return whether a bean calls over RPC instead of HTTP. */
	public boolean hasSwitched(String name) {
		return this.switched.all().stream().anyMatch((client) -> client.bean().equals(name));
	}

	private Stream<Class<?>> contracts() {
		return this.injectedByType.stream()
			.map((name) -> ClassUtils.resolveClassName(name, this.beans.getBeanClassLoader()));
	}

}
