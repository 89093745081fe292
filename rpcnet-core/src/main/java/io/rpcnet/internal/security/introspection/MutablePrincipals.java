package io.rpcnet.internal.security.introspection;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;

import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

import io.rpcnet.internal.contract.Contract;

/**
 * Copies the cached result of an introspector, so that a call which changes a field of
 * its principal affects no other call.
 */
final class MutablePrincipals {

	private static final SpringObjenesis objenesis = new SpringObjenesis();

	private MutablePrincipals() {
	}

	/** Return whether each call needs its own copy of a principal. */
	static boolean needsCopy(Object principal) {
		return needsCopy(fields(principal));
	}

	private static boolean needsCopy(List<Field> fields) {
		return fields.stream().anyMatch(MutablePrincipals::isMutable)
				&& fields.stream().allMatch(Field::trySetAccessible);
	}

	/** Return a shallow copy of a principal if it needs one, or else the principal. */
	@SuppressWarnings("unchecked")
	static <T> T copy(T principal) {
		List<Field> fields = fields(principal);
		if (!needsCopy(fields)) {
			return principal;
		}
		T copy = (T) objenesis.newInstance(principal.getClass(), false);
		for (Field field : fields) {
			ReflectionUtils.setField(field, copy, ReflectionUtils.getField(field, principal));
		}
		return copy;
	}

	private static boolean isMutable(Field field) {
		return !Modifier.isFinal(field.getModifiers()) && !Contract.isOfFramework(field.getDeclaringClass());
	}

	private static List<Field> fields(Object principal) {
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(principal.getClass(), fields::add,
				(field) -> !Modifier.isStatic(field.getModifiers()));
		return fields;
	}

}
