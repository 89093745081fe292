package io.rpcnet.internal.injection;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

import io.rpcnet.client.RpcClientFactory;

/**
 * Creates the client bean of one contract. Public for the code that is generated ahead of
 * time in the package of the contract.
 *
 * @param <T> the contract
 */
public final class RpcClientFactoryBean<T> implements FactoryBean<T> {

	private final Class<T> contract;

	private final ObjectProvider<RpcClientFactory> factory;

	RpcClientFactoryBean(Class<T> contract, ObjectProvider<RpcClientFactory> factory) {
		this.contract = contract;
		this.factory = factory;
	}

	@Override
	public T getObject() {
		return require(this.factory, this.contract).create(this.contract);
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
