package io.rpcnet.internal.injection;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

import io.rpcnet.client.RpcClientFactory;

/**
 * Creates the client bean of one contract. Public for the code that is generated ahead of
 * time in the package of the contract.
 *
 * @param <T> the contract
 */
public final class RpcClientFactoryBean<T> implements FactoryBean<T> {

	/** The name of the bean with the connections of all clients. */
	public static final String CONNECTIONS = "rpcNodeConnections";

	private final Class<T> contract;

	private final ObjectProvider<RpcClientFactory> factory;

	private final ConfigurableBeanFactory beans;

	RpcClientFactoryBean(Class<T> contract, ObjectProvider<RpcClientFactory> factory, ConfigurableBeanFactory beans) {
		this.contract = contract;
		this.factory = factory;
		this.beans = beans;
	}

	@Override
	public T getObject() {
		T client = require(this.factory, this.contract).create(this.contract);
		// Spring destroys dependent beans first: users of the client must be destroyed
		// before the connections, even if they were created earlier
		this.beans.registerDependentBean(CONNECTIONS, ImportedContract.clientBeanName(this.contract));
		return client;
	}

	static RpcClientFactory require(ObjectProvider<RpcClientFactory> factory, Class<?> contract) {
		return factory.getIfAvailable(() -> {
			throw new FailureAnalyzedException(
					"A bean needs a client of %s, but this context does not have RpcClientAutoConfiguration."
						.formatted(contract.getName()),
					"In a slice test, replace the client with @MockitoBean. Otherwise, do not exclude that auto-configuration.");
		});
	}

	@Override
	public Class<?> getObjectType() {
		return this.contract;
	}

}
