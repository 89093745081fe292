package io.rpcnet.internal.observability;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.CallTracer;

/**
 * Finds the beans that observe calls, for clients, services and directors alike.
 */
public final class CallObservers {

	private CallObservers() {
	}

	/** Return a monitor that reports to all monitor beans, in their order. */
	public static CallMonitor monitor(BeanFactory beans) {
		return CallMonitor.of(beans.getBeanProvider(CallMonitor.class).orderedStream().toList());
	}

	/** Return the first active tracer, or null if calls are not traced. */
	public static @Nullable CallTracer tracer(BeanFactory beans) {
		return beans.getBeanProvider(CallTracer.class).stream().filter(CallTracer::isActive).findFirst().orElse(null);
	}

}
