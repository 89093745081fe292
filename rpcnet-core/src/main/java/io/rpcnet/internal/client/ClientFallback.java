package io.rpcnet.internal.client;

import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapter;
import org.springframework.util.PatternMatchUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.ContextView;

import io.rpcnet.RpcException;
import io.rpcnet.client.RpcFallback;
import io.rpcnet.internal.call.Coroutines;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.call.SpreadHandles;
import io.rpcnet.internal.client.context.FutureThreads;
import io.rpcnet.internal.client.context.CallerScope;
import io.rpcnet.internal.codec.UnwritableValueException;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.RemoteMessages;

/**
 * Applies the {@link RpcFallback} of a contract to its failed calls.
 *
 * @param bean supplies the fallback on use, because it may depend on clients
 * @param warnings logs the failures that the fallback hides
 * @param consumed the number of streams and files of a call that cannot be read again
 */
public record ClientFallback(Supplier<RpcFallback<?>> bean, WarningThrottle warnings, AtomicInteger consumed) {

	private static final String[] REJECTIONS = { "io.github.resilience4j.*.CallNotPermittedException",
			"io.github.resilience4j.*.BulkheadFullException", "io.github.resilience4j.*.RequestNotPermitted",
			"com.alibaba.csp.sentinel.slots.*Exception" };

	public ClientFallback(Supplier<RpcFallback<?>> bean) {
		this(bean, new WarningThrottle(LoggerFactory.getLogger(RpcFallback.class)), new AtomicInteger());
	}

	/** Return why a failure causes a fallback, for metrics, or null if it causes none. */
	private static @Nullable String reason(Throwable failure) {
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
				|| RemoteMessages.exceedsServerPayloadLimit(failure);
	}

	/**
	 * Return the fallback of one call. The items of a stream argument cannot be read
	 * again, so this replaces the stream by one that records its use.
	 */
	ClientFallback forCall(ClientMethod method, @Nullable Object[] arguments) {
		ContractMethod.Stream stream = method.contractMethod().stream();
		if (stream == null && !method.codec().hasFileArguments()) {
			return this;
		}
		AtomicInteger read = new AtomicInteger();
		Object items = (stream != null) ? arguments[stream.position()] : null;
		if (stream != null && items != null) {
			arguments[stream.position()] = stream.adapter()
				.fromPublisher(Flux.from(Publishers.of(stream.adapter(), items)).doFirst(read::incrementAndGet));
		}
		return new ClientFallback(this.bean, this.warnings, read);
	}

	boolean appliesTo(Throwable failure) {
		return reason(failure) != null && this.consumed.get() == 0;
	}

	/** Invoke the fallback of a blocking or reactive method, and return its result. */
	@Nullable Object invoke(ClientMethod method, @Nullable Object[] arguments, Throwable failure) throws Throwable {
		return AopUtils.invokeJoinpointUsingReflection(create(method, failure), method.contractMethod().javaMethod(),
				arguments);
	}

	private Object create(ClientMethod method, Throwable failure) {
		this.warnings.warn("The fallback of '{}' responds after {}", method.contractMethod().route(),
				failure.toString());
		method.monitor().fellBack(String.valueOf(reason(failure)));
		return Objects.requireNonNull(this.bean.get().create(failure), "An RpcFallback must not return null");
	}

	Mono<Object> apply(ClientMethod method, @Nullable Object[] arguments, Mono<Object> result) {
		return Mono.deferContextual((reactor) -> result.onErrorResume(this::appliesTo,
				inContextOfCall(method, arguments, reactor).andThen(Flux::next)));
	}

	Flux<Object> apply(ClientMethod method, @Nullable Object[] arguments, Flux<Object> results) {
		return Flux.deferContextual((reactor) -> {
			AtomicBoolean emitted = new AtomicBoolean();
			return results.doOnNext((item) -> emitted.setRelease(true))
				.onErrorResume((failure) -> !emitted.get() && appliesTo(failure),
						inContextOfCall(method, arguments, reactor));
		});
	}

	/**
	 * Return the fallback with the thread-locals from which the call takes its token and
	 * values.
	 */
	private Function<Throwable, Flux<Object>> inContextOfCall(ClientMethod method, @Nullable Object[] arguments,
			ContextView reactor) {
		CallerScope context = CallerScope.ofCall(method.tracer(), reactor);
		Scheduler delivery = (method.contractMethod().result().style() == ResultStyle.FUTURE)
				? FutureThreads.scheduler() : RpcScheduler.CALLS.get();
		return (failure) -> context.defer(() -> results(method, arguments, failure), delivery);
	}

	private Publisher<Object> results(ClientMethod method, @Nullable Object[] arguments, Throwable failure) {
		ContractMethod called = method.contractMethod();
		ReactiveAdapter adapter = called.result().adapter();
		try {
			Mono<Object> returned = (called.result().style() == ResultStyle.SUSPENDING)
					? Coroutines.call(SpreadHandles.of(called.javaMethod(), create(method, failure)), arguments.clone())
					: Mono.justOrEmpty(invoke(method, arguments, failure));
			return (adapter != null) ? returned.flatMapMany((value) -> Publishers.of(adapter, value)) : returned;
		}
		catch (Throwable ex) {
			return Mono.error(ex);
		}
	}

}
