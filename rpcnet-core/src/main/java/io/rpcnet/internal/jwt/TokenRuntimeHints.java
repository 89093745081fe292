package io.rpcnet.internal.jwt;

import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;

/**
 * Registers the methods that are called by reflection, and a proxy, for native images.
 */
public final class TokenRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		for (OptionalMethod optional : OptionalMethod.values()) {
			Method method = optional.find(classLoader);
			if (method != null) {
				hints.reflection().registerMethod(method, ExecutableMode.INVOKE);
			}
		}
		hints.proxies().registerJdkProxy(TypeReference.of("org.springframework.web.context.request.RequestAttributes"));
	}

}
