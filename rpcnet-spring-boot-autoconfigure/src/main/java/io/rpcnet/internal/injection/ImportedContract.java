package io.rpcnet.internal.injection;

import io.rpcnet.internal.contract.Contract;

/**
 * A contract that {@code @ImportRpcClients} or {@code @RpcClient} names. This bean stays
 * when a test replaces the client bean. Public for the code that is generated ahead of
 * time in the package of the contract.
 *
 * @param type the contract's interface
 */
public record ImportedContract(Class<?> type) {

	public static String beanName(Class<?> type) {
		return "rpcContract:" + type.getName();
	}

	public static String clientBeanName(Class<?> type) {
		return "rpcClient:" + type.getName();
	}

	public Contract read() {
		return Contract.of(this.type);
	}

}
