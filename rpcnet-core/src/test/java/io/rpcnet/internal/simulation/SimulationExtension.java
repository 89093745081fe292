package io.rpcnet.internal.simulation;

import java.lang.reflect.Method;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Runs parameterized tests in a {@link SimulationClassLoader}. Their only parameter is
 * the seed, which a failure reports.
 */
public final class SimulationExtension implements InvocationInterceptor {

	private final ClassLoader loader = new SimulationClassLoader();

	@Override
	public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> test,
			ExtensionContext context) throws Exception {
		invocation.skip();
		Class<?> type = this.loader.loadClass(test.getTargetClass().getName());
		String name = test.getExecutable().getName();
		Object seed = test.getArguments().get(0);
		try {
			ReflectionSupport.invokeMethod(type.getDeclaredMethod(name, long.class),
					ReflectionSupport.newInstance(type), seed);
		}
		catch (AssertionError | RuntimeException ex) {
			throw new AssertionError("Failed with -Dsimulation.seeds=%s: %s".formatted(seed, ex.getMessage()), ex);
		}
	}

}
