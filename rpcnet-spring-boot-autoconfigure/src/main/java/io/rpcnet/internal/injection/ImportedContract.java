package io.rpcnet.internal.injection;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.contract.Contract;

/**
 * A contract that {@code @ImportRpcClients}, {@code @RpcClient} or a {@code protocol}
 * property names. This bean stays when a test replaces the client bean. Public for the
 * code that is generated ahead of time in the package of the contract.
 *
 * @param type the contract's interface
 */
public record ImportedContract(Class<?> type) {

	private static final String CLIENT = "rpcClient:";

	public static String beanName(Class<?> type) {
		return "rpcContract:" + type.getName();
	}

	public static String clientBeanName(Class<?> type) {
		return CLIENT + type.getName();
	}

	static boolean isClientBean(String name) {
		return name.startsWith(CLIENT);
	}

	static Class<?> ofClientBean(String name, @Nullable ClassLoader loader) {
		return ClassUtils.resolveClassName(name.substring(CLIENT.length()), loader);
	}

	public Contract read() {
		return Contract.of(this.type);
	}

}
