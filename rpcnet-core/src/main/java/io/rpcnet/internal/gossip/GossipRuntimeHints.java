package io.rpcnet.internal.gossip;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/**
 * Registers the engine's classes that gossip consists of for native images.
 */
public final class GossipRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		WireKind.constructors()
			.forEach((constructor) -> hints.reflection().registerConstructor(constructor, ExecutableMode.INVOKE));
		hints.reflection().registerConstructor(PartitionCheck.EVENT, ExecutableMode.INVOKE);
		hints.reflection().registerType(WireKind.ACK_TYPE);
	}

}
