package io.rpcnet.internal.injection;

import java.util.Arrays;
import java.util.Collection;
import java.util.stream.Stream;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;

import io.rpcnet.internal.contract.ContractNames;

/**
 * Registers the beans of typed clients.
 */
public final class ClientDefinitions {

	private ClientDefinitions() {
	}

	/**
	 * Register a client for each contract that has none yet.
	 * @param contracts the interfaces
	 */
	public static void register(Collection<Class<?>> contracts, BeanDefinitionRegistry registry) {
		contracts.forEach((contract) -> register(contract, registry));
		registered(registry).forEach(new ContractNames()::add);
	}

	/** Return the contracts that have a client bean. */
	static Stream<Class<?>> registered(BeanDefinitionRegistry registry) {
		return Arrays.stream(registry.getBeanDefinitionNames())
			.map(registry::getBeanDefinition)
			.filter((definition) -> RpcClientFactoryBean.class.getName().equals(definition.getBeanClassName()))
			.map((definition) -> definition.getAttribute(FactoryBean.OBJECT_TYPE_ATTRIBUTE))
			.filter(Class.class::isInstance)
			.map((type) -> (Class<?>) type);
	}

	private static void register(Class<?> contract, BeanDefinitionRegistry registry) {
		String name = ImportedContract.clientBeanName(contract);
		if (registry.containsBeanDefinition(name)) {
			return;
		}
		RootBeanDefinition definition = new RootBeanDefinition(RpcClientFactoryBean.class);
		definition.setTargetType(ResolvableType.forClassWithGenerics(RpcClientFactoryBean.class, contract));
		definition.getConstructorArgumentValues().addIndexedArgumentValue(0, contract);
		definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
		definition.setAttribute(FactoryBean.OBJECT_TYPE_ATTRIBUTE, contract);
		definition.setFallback(true);
		registry.registerBeanDefinition(name, definition);
		importContract(contract, registry);
	}

	/** Make a contract known, so that properties can name it. */
	static void importContract(Class<?> contract, BeanDefinitionRegistry registry) {
		if (registry.containsBeanDefinition(ImportedContract.beanName(contract))) {
			return;
		}
		RootBeanDefinition imported = new RootBeanDefinition(ImportedContract.class);
		imported.getConstructorArgumentValues().addIndexedArgumentValue(0, contract);
		registry.registerBeanDefinition(ImportedContract.beanName(contract), imported);
	}

}
