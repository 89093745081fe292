package io.rpcnet.service;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of handlers that may block, read from {@code rpcnet.server.handlers}. Reactive
 * handlers run on event loops instead. With 'spring.threads.virtual.enabled' each call
 * has its own virtual thread, and the size of the pool and its queues do not apply.
 *
 * @param maxThreads Maximum number of handler threads. 10 per processor when unset.
 * @param queueCapacity How many calls may wait for each thread. Further calls fail with
 * RESOURCE_EXHAUSTED.
 * @param interruptOnCancel Whether to interrupt the thread of a blocking handler when its
 * call is cancelled or times out. When unset, handlers are interrupted unless the
 * application has a DataSource or a transaction manager.
 * @param contracts Settings of single contracts, by name. Case, dashes and dots of a name
 * do not matter.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.server.handlers")
public record HandlerProperties(@Nullable Integer maxThreads, @DefaultValue("10000") int queueCapacity,
		@Nullable Boolean interruptOnCancel, @DefaultValue Map<String, Contract> contracts) {

	/**
	 * Create the settings.
	 */
	@ConstructorBinding
	public HandlerProperties {
	}

	/**
	 * Create the settings of the pool, with the default for interrupts.
	 * @param maxThreads as above
	 * @param queueCapacity as above
	 */
	public HandlerProperties(@Nullable Integer maxThreads, int queueCapacity) {
		this(maxThreads, queueCapacity, null, Map.of());
	}

	/**
	 * The settings of the handlers of a contract.
	 *
	 * @param interruptOnCancel Whether to interrupt the blocking handlers of this
	 * contract when their call is cancelled or times out.
	 * @param methods Settings of single methods, by name. Case and dashes of a name do
	 * not matter.
	 */
	public record Contract(@Nullable Boolean interruptOnCancel, @DefaultValue Map<String, Method> methods) {

	}

	/**
	 * The settings of one handler.
	 *
	 * @param interruptOnCancel Whether to interrupt this handler when its call is
	 * cancelled or times out.
	 */
	public record Method(@Nullable Boolean interruptOnCancel) {

	}

}
