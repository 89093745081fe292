package io.rpcnet.internal.call;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;

import org.springframework.aop.support.AopUtils;

/**
 * Creates method handles that take all arguments as one array.
 */
public final class SpreadHandles {

	private SpreadHandles() {
	}

	/**
	 * Return a handle of the type {@code (Object[]) Object} that is bound to a target.
	 */
	public static MethodHandle of(Method method, Object target) throws IllegalAccessException {
		Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
		// Services and their interfaces may be package-private
		invocable.setAccessible(true);
		return MethodHandles.lookup()
			.unreflect(invocable)
			.bindTo(target)
			.asFixedArity()
			.asSpreader(Object[].class, invocable.getParameterCount())
			.asType(MethodType.methodType(Object.class, Object[].class));
	}

}
