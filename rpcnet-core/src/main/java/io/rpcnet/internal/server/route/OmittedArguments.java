package io.rpcnet.internal.server.route;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cbor.Defaults;
import io.rpcnet.internal.contract.KotlinDefaults;

/**
 * Converts the arguments of a Kotlin function to those of its {@link KotlinDefaults
 * generated method}, so that omitted arguments get their default values.
 *
 * @param types the parameter types of the function
 * @param masks the number of bit masks that the generated method takes
 */
record OmittedArguments(Class<?>[] types, int masks) implements UnaryOperator<@Nullable Object[]> {

	/**
	 * Return a handle that also accepts {@link KotlinDefaults#OMITTED}.
	 * @param direct calls the function on the service, with the arguments as an array
	 * @return a handle of the same type; the same handle if there are no default values
	 */
	static MethodHandle accept(MethodHandle direct, Method function, Object service)
			throws ReflectiveOperationException {
		Method generated = KotlinDefaults.find(function);
		if (generated == null) {
			return direct;
		}
		generated.setAccessible(true);
		MethodHandle withDefaults = MethodHandles.lookup()
			.unreflect(generated)
			.bindTo(service)
			.asSpreader(Object[].class, generated.getParameterCount() - 1)
			.asType(direct.type());
		MethodHandle convert = MethodHandles.lookup()
			.findVirtual(Function.class, "apply", MethodType.genericMethodType(1))
			.bindTo(new OmittedArguments(function.getParameterTypes(), KotlinDefaults.masks(function)))
			.asType(MethodType.methodType(Object[].class, Object[].class));
		return MethodHandles.filterArguments(withDefaults, 0, convert);
	}

	@Override
	public @Nullable Object[] apply(@Nullable Object[] arguments) {
		@Nullable Object[] converted = Arrays.copyOf(arguments, arguments.length + this.masks + 1);
		int[] omitted = new int[this.masks];
		for (int i = 0; i < arguments.length; i++) {
			if (arguments[i] == KotlinDefaults.OMITTED) {
				omitted[i / Integer.SIZE] |= 1 << (i % Integer.SIZE);
				// Kotlin keeps this value if the parameter has no default value
				converted[i] = Defaults.of(this.types[i]);
			}
		}
		for (int i = 0; i < omitted.length; i++) {
			converted[arguments.length + i] = omitted[i];
		}
		return converted;
	}

}
