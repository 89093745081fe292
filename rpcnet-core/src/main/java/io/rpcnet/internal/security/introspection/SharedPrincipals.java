package io.rpcnet.internal.security.introspection;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.contract.Contract;

/**
 * Warns once of each mutable class that an introspector returns. RPC calls share that
 * principal for the cache time of its token. Thread-safe.
 */
final class SharedPrincipals {

	private static final Logger logger = LoggerFactory.getLogger(SharedPrincipals.class);

	private final Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

	void check(Object principal) {
		if (!this.checked.add(principal.getClass())) {
			return;
		}
		List<String> mutable = new ArrayList<>();
		ReflectionUtils.doWithFields(principal.getClass(), (field) -> mutable.add(field.getName()),
				(field) -> !Modifier.isFinal(field.getModifiers()) && !Modifier.isStatic(field.getModifiers())
						&& !Contract.isOfFramework(field.getDeclaringClass()));
		if (!mutable.isEmpty()) {
			logger
				.warn("All RPC calls with the same token share one {}, so a change to its fields {} reaches other calls. "
						+ "Make these fields final, or create the principal in an OpaqueTokenAuthenticationConverter bean, which runs for each call",
						principal.getClass().getName(), mutable);
		}
	}

}
