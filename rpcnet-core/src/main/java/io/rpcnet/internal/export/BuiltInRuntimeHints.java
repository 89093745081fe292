package io.rpcnet.internal.export;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

import io.rpcnet.ValidationFailure;
import io.rpcnet.internal.codec.ContractHints;
import io.rpcnet.internal.contract.Contract;

/**
 * Registers the native-image hints of the built-in services, which are not beans.
 */
public final class BuiltInRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		ContractHints.register(Contract.of(Health.class), hints.reflection());
		ContractHints.register(Contract.of(Catalog.class), hints.reflection());
		new BindingReflectionHintsRegistrar().registerReflectionHints(hints.reflection(), ValidationFailure.class);
	}

}
