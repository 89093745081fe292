package io.rpcnet.internal.forward;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

import io.rpcnet.internal.codec.ContractHints;
import io.rpcnet.internal.contract.Contract;

/**
 * Registers the native-image hints of the methods that directors call, which are those of
 * no bean.
 */
public final class ForwardingRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		ContractHints.register(Contract.of(AnyContract.class), hints.reflection());
	}

}
