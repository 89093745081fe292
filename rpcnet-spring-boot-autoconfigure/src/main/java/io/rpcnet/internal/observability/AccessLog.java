package io.rpcnet.internal.observability;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

import io.rpcnet.CallLabels;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.MonitoredCall;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.observability.AccessLogProperties;

/**
 * Logs each call when it ends, with the logger {@value #LOGGER}.
 *
 * @param info whether slow and failed calls are logged at INFO
 * @param slowNanos the duration from which a call is slow
 */
public record AccessLog(boolean info, long slowNanos) implements CallMonitor {

	static final String LOGGER = "io.rpcnet.access";

	private static final String SERVICE_IN_ECS = "rpc_service";

	private static final double NANOS_PER_MILLI = 1_000_000;

	private static final Logger logger = LoggerFactory.getLogger(LOGGER);

	/** Create the log, and adapt the keys of calls to the application's log format. */
	static AccessLog of(AccessLogProperties properties, Environment environment) {
		CallLabels.useServiceKey(isEcs(environment) ? SERVICE_IN_ECS : CallLabels.SERVICE);
		Printable.useStructured(isStructured(environment));
		return new AccessLog(properties.info(), properties.slow().toNanos());
	}

	// ECS defines a "service" object, and drops lines that have the key twice
	private static boolean isEcs(Environment environment) {
		return environment.getProperty("logging.structured.json.context.prefix") == null
				&& ("ecs".equalsIgnoreCase(environment.getProperty("logging.structured.format.console"))
						|| "ecs".equalsIgnoreCase(environment.getProperty("logging.structured.format.file")));
	}

	// Console and file get the same line, so one plain format decides
	private static boolean isStructured(Environment environment) {
		boolean file = has(environment, "logging.file.name") || has(environment, "logging.file.path");
		return has(environment, "logging.structured.format.console")
				&& (!file || has(environment, "logging.structured.format.file"));
	}

	private static boolean has(Environment environment, String name) {
		return StringUtils.hasText(environment.getProperty(name));
	}

	@Override
	public MethodMonitor monitor(Side side, String service, String method, Interaction interaction) {
		String name = side.toString();
		return (call, failure, nanos) -> log(name, call, failure, nanos);
	}

	private void log(String side, MonitoredCall call, @Nullable RpcStatus failure, long nanos) {
		Level level = (this.info && (failure != null || nanos >= this.slowNanos)) ? Level.INFO : Level.DEBUG;
		if (logger.isEnabledForLevel(level)) {
			write(level, side, call, (failure != null) ? failure.name() : "OK", nanos / NANOS_PER_MILLI);
		}
	}

	// All other values are in the MDC, and structured formats write those by themselves
	@SuppressWarnings("try")
	private static void write(Level level, String side, MonitoredCall call, String status, double millis) {
		CallLabels labels = call.labels();
		try (RpcContext.Scope keys = labels.log(call.requestId())) {
			logger.atLevel(level)
				.addKeyValue("side", side)
				.addKeyValue("status", status)
				.addKeyValue("duration", millis)
				.addKeyValue("data_size", call.requestBytes())
				.addKeyValue("response_size", call.responseBytes())
				.log("{} call to {}.{} ended with {} in {} ms: request {} bytes, response {} bytes, request id {}, peer {}, worker {}",
						side, labels.service(), labels.method(), status, millis, call.requestBytes(),
						call.responseBytes(), call.requestId(), labels.peer(), labels.worker());
		}
	}

}
