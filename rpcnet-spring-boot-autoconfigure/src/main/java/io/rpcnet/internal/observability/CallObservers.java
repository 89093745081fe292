package io.rpcnet.internal.observability;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.observability.AccessLogProperties;

/**
 * Finds the beans that observe calls, for clients, services and directors alike.
 */
public final class CallObservers {

	private CallObservers() {
	}

	/** Return a monitor that reports to the access log and to all monitor beans. */
	public static CallMonitor monitor(BeanFactory beans) {
		List<CallMonitor> monitors = new ArrayList<>();
		AccessLogProperties log = beans.getBeanProvider(AccessLogProperties.class).getIfAvailable();
		if (log != null) {
			monitors.add(AccessLog.of(log, beans.getBean("environment", Environment.class)));
		}
		monitors.addAll(beans.getBeanProvider(CallMonitor.class).orderedStream().toList());
		return CallMonitor.of(monitors);
	}

	/** Return the first active tracer, or null if calls are not traced. */
	public static @Nullable CallTracer tracer(BeanFactory beans) {
		return beans.getBeanProvider(CallTracer.class).stream().filter(CallTracer::isActive).findFirst().orElse(null);
	}

}
