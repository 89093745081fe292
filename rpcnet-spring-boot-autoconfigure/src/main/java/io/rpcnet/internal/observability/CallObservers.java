package io.rpcnet.internal.observability;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.observability.AccessLogProperties;

/**
 * Selects the beans that observe calls, for clients, services and directors alike.
 */
public final class CallObservers {

	private CallObservers() {
	}

	/**
	 * Return a monitor that reports to the access log and to all monitor beans.
	 * @param accessLog missing if the application has excluded the access log
	 */
	public static CallMonitor monitor(ObjectProvider<AccessLogProperties> accessLog, Environment environment,
			ObjectProvider<CallMonitor> beans) {
		List<CallMonitor> monitors = new ArrayList<>();
		AccessLogProperties log = accessLog.getIfAvailable();
		if (log != null) {
			monitors.add(AccessLog.of(log, environment));
		}
		monitors.addAll(beans.orderedStream().toList());
		return CallMonitor.of(monitors);
	}

	/** Return the first active tracer, or null if calls are not traced. */
	public static @Nullable CallTracer tracer(ObjectProvider<CallTracer> beans) {
		return beans.stream().filter(CallTracer::isActive).findFirst().orElse(null);
	}

}
