package io.rpcnet.internal.wiring;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.util.ClassUtils;

/**
 * Registers the native-image hints for the proxies of interfaces from optional libraries.
 * These proxies delegate by reflection.
 */
final class OptionalProxyHints implements RuntimeHintsRegistrar {

	private static final List<String> INTERFACES = List.of("jakarta.servlet.http.HttpServletResponse",
			"org.springframework.security.authorization.AuthorizationManagerFactory");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		for (String name : INTERFACES) {
			if (ClassUtils.isPresent(name, classLoader)) {
				hints.proxies().registerJdkProxy(TypeReference.of(name));
				hints.reflection().registerType(TypeReference.of(name), MemberCategory.INVOKE_PUBLIC_METHODS);
			}
		}
	}

}
