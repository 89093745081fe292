package io.rpcnet.service;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for handlers, bound to {@code rpcnet.server.handlers}. Only
 * the concurrency limits affect reactive and non-blocking handlers, which run on event
 * loops.
 *
 * @param maxThreads Maximum number of threads for blocking handlers. Has no effect with
 * virtual threads. Defaults to 10 per processor, plus 8 reserve threads, plus up to 256
 * that replace threads waiting for RpcNet responses.
 * @param queueCapacity Maximum number of waiting calls per handler thread. Additional
 * calls fail with a retryable 'RESOURCE_EXHAUSTED'. Has no effect with virtual threads.
 * @param interruptOnCancel Whether to interrupt a blocking handler when its call is
 * cancelled or times out. An interrupt can leave its work half done.
 * @param contracts Handler properties by contract name. Each entry supports
 * 'max-concurrent-requests', which also counts streams, 'interrupt-on-cancel', and
 * 'methods', which sets the same two properties by method name. Case, dashes and dots in
 * names are ignored.
 * @param earlyRejection Whether to reject a call to a blocking handler with a retryable
 * 'RESOURCE_EXHAUSTED' as soon as it is expected to miss its deadline.
 * @param validateArguments Whether to apply the Bean Validation constraints of a
 * contract's parameters if the application has a validator. Spring always validates a
 * service with '@Validated'.
 * @param openEntityManager Whether to keep a JPA 'EntityManager' open while a blocking
 * handler runs and its result is serialized. By default, only controllers have one, if
 * 'spring.jpa.open-in-view' is active.
 * @param adaptiveLimit Whether to limit a method while its calls pile up inside the
 * application, such as in a connection pool. The excess fails with a retryable
 * 'RESOURCE_EXHAUSTED'. Applies to virtual threads, futures, coroutines and reactive
 * handlers.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.server.handlers")
public record HandlerProperties(@Nullable Integer maxThreads, @DefaultValue("10000") int queueCapacity,
		boolean interruptOnCancel, @DefaultValue Map<String, Contract> contracts,
		@DefaultValue("true") boolean earlyRejection, @DefaultValue("true") boolean validateArguments,
		@Nullable Boolean openEntityManager, boolean adaptiveLimit) {

	/**
	 * Handler properties for one contract.
	 *
	 * @param interruptOnCancel Whether to interrupt the blocking handlers of this
	 * contract when their call is cancelled or times out. Defaults to
	 * 'rpcnet.server.handlers.interrupt-on-cancel'.
	 * @param methods Handler properties for individual methods, keyed by method name.
	 * Each entry supports 'interrupt-on-cancel' and 'max-concurrent-requests'. Case and
	 * dashes in names are ignored.
	 * @param maxConcurrentRequests Maximum number of in-flight calls and streams of this
	 * contract. Additional calls fail with a retryable 'RESOURCE_EXHAUSTED' error. Must
	 * be at least 1. Unlimited by default.
	 */
	public record Contract(@Nullable Boolean interruptOnCancel, @DefaultValue Map<String, Method> methods,
			@Nullable Integer maxConcurrentRequests) {

	}

	/**
	 * Handler properties for one method.
	 *
	 * @param interruptOnCancel Whether to interrupt this handler when its call is
	 * cancelled or times out. Defaults to the value for the contract.
	 * @param maxConcurrentRequests Maximum number of in-flight calls or streams of this
	 * method. The limit of the contract also applies. Must be at least 1. Unlimited by
	 * default.
	 */
	public record Method(@Nullable Boolean interruptOnCancel, @Nullable Integer maxConcurrentRequests) {

	}

}
