package io.rpcnet.internal.client;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.util.PatternMatchUtils;

import io.rpcnet.RpcException;
import io.rpcnet.client.RpcFallback;
import io.rpcnet.internal.codec.UnwritableValueException;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.wire.LimitException;

/**
 * The {@link RpcFallback} of a contract, and the failures to which it applies.
 *
 * @param bean supplies the fallback on use, because it may depend on clients
 * @param warnings logs the failures that the fallback hides
 * @param counts how often the fallback has responded, by route
 */
public record ClientFallback(Supplier<RpcFallback<?>> bean, WarningThrottle warnings, Map<String, Long> counts) {

	private static final String[] REJECTIONS = { "io.github.resilience4j.*.CallNotPermittedException",
			"io.github.resilience4j.*.BulkheadFullException", "io.github.resilience4j.*.RequestNotPermitted",
			"com.alibaba.csp.sentinel.slots.*Exception" };

	public ClientFallback(Supplier<RpcFallback<?>> bean) {
		this(bean, new WarningThrottle(LoggerFactory.getLogger(RpcFallback.class)), new ConcurrentHashMap<>());
	}

	/** Return why a failure causes a fallback, for metrics, or null if it causes none. */
	static @Nullable String reason(Throwable failure) {
		for (Throwable cause : Causes.of(failure).toList()) {
			if (cause instanceof RpcException known) {
				return isServiceFailure(known) ? known.status().name().toLowerCase(Locale.ROOT) : null;
			}
			if (cause instanceof TimeoutException) {
				return "deadline_exceeded";
			}
			if (PatternMatchUtils.simpleMatch(REJECTIONS, cause.getClass().getName())) {
				return "rejected";
			}
		}
		return null;
	}

	private static boolean isServiceFailure(RpcException failure) {
		return switch (failure.status()) {
			case UNAVAILABLE, UNIMPLEMENTED, DEADLINE_EXCEEDED, ABORTED -> true;
			case RESOURCE_EXHAUSTED -> !isOversizedRequest(failure);
			case INTERNAL -> !Causes.include(failure, UnwritableValueException.class);
			default -> false;
		};
	}

	private static boolean isOversizedRequest(RpcException failure) {
		return Causes.include(failure, UnwritableValueException.class)
				|| LimitException.exceeds(failure, LimitException.REQUEST_SIZE);
	}

	/** Return how often the fallback has responded to calls of a method. */
	public long count(ClientMethod method) {
		return this.counts.getOrDefault(method.contractMethod().route(), 0L);
	}

	/** Record a failure, and return the object that responds instead. */
	Object create(ClientMethod method, Throwable failure) {
		RpcFallback<?> fallback = lookUp(failure);
		this.counts.merge(method.contractMethod().route(), 1L, Long::sum);
		this.warnings.warn("The fallback of '{}' responds after {}", method.contractMethod().route(),
				failure.toString());
		method.monitor().fellBack(String.valueOf(reason(failure)));
		return Objects.requireNonNull(fallback.create(failure), "An RpcFallback must not return null");
	}

	private RpcFallback<?> lookUp(Throwable failure) {
		try {
			return this.bean.get();
		}
		catch (BeansException ex) {
			ex.addSuppressed(failure);
			throw ex;
		}
	}

}
