package io.rpcnet.internal.injection;

import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.client.RpcClientProperties.Protocol;
import io.rpcnet.internal.client.ContractSettingsReader;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.ConfigurableNames;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.settings.RelaxedNameSource;

/**
 * The {@code protocol} properties of contracts.
 *
 * @param contracts the properties, by the letters of each contract's name
 */
record ContractProtocols(Map<String, RpcClientProperties.Contract> contracts) {

	static ContractProtocols read(BeanFactory beans) {
		Environment environment = beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME,
				Environment.class);
		String key = ContractSettingsReader.CONTRACTS;
		return new ContractProtocols(BoundProperties.areSet(key, environment)
				? RelaxedNameSource.bind(environment, key, RpcClientProperties.Contract.class) : Map.of());
	}

	static String key(Class<?> contract) {
		return ConfigurableNames.key(ContractSettingsReader.CONTRACTS, Contract.nameOf(contract)) + ".protocol";
	}

	boolean areSet() {
		return this.contracts.values().stream().anyMatch((contract) -> contract.protocol() != null);
	}

	@Nullable Protocol of(Class<?> contract) {
		RpcClientProperties.Contract own = this.contracts.get(RelaxedName.of(Contract.nameOf(contract)).letters());
		return (own != null) ? own.protocol() : null;
	}

	/** Return the interfaces of a type for which a protocol is set. */
	Stream<Class<?>> contractsOf(Class<?> type) {
		return Supertypes.all(type)
			.filter((each) -> each.isInterface() && !Contract.isOfFramework(each) && of(each) != null);
	}

}
