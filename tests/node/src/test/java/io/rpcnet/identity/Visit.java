package io.rpcnet.identity;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import org.slf4j.MDC;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.RpcContext;

/**
 * One call, with what its code has seen, and the signal for which its handler waits.
 */
final class Visit {

	/** A thread-local of the application, which is registered for propagation. */
	static final ThreadLocal<String> tenant = new ThreadLocal<>();

	private static final Map<String, Visit> all = new ConcurrentHashMap<>();

	private static final AtomicInteger count = new AtomicInteger();

	final String id = "visit-" + count.incrementAndGet();

	final Map<String, Seen> seen = new ConcurrentHashMap<>();

	final AtomicInteger dispatches = new AtomicInteger();

	/** The user whom the downstream service has seen. */
	final CompletableFuture<String> charged = new CompletableFuture<>();

	/** Completes when the handler waits for the signal. */
	final CompletableFuture<Void> waiting = new CompletableFuture<>();

	final Bridge bridge;

	final boolean explicit;

	private final List<Runnable> callbacks = new ArrayList<>();

	private boolean signalled;

	volatile String requestId;

	Visit(Bridge bridge, boolean explicit) {
		this.bridge = bridge;
		this.explicit = explicit;
		all.put(this.id, this);
	}

	static Visit of(String id) {
		return all.get(id);
	}

	/** Record what the code of this call sees on this thread. */
	void record(String code) {
		Authentication user = SecurityContextHolder.getContext().getAuthentication();
		RpcContext context = RpcContext.current();
		this.seen.put(code,
				new Seen((user != null) ? user.getName() : null,
						(user != null && user.getDetails() instanceof String details) ? details : null, tenant.get(),
						MDC.get("tenant"), MDC.get("signaller"), (context != null) ? context.requestId() : null,
						MDC.get("request_id")));
	}

	/** Run all callbacks on this thread. */
	void signal() {
		synchronized (this) {
			this.signalled = true;
		}
		this.callbacks.forEach(Runnable::run);
	}

	private void onSignal(Runnable callback) {
		synchronized (this) {
			if (!this.signalled) {
				this.callbacks.add(callback);
				return;
			}
		}
		callback.run();
	}

	CompletableFuture<?> future() {
		CompletableFuture<String> shared = new CompletableFuture<>();
		onSignal(() -> shared.complete(""));
		return (this.bridge == Bridge.ALL_OF) ? CompletableFuture.allOf(shared) : shared;
	}

	Mono<String> mono() {
		Mono<String> created = Mono.create((sink) -> onSignal(() -> sink.success("")));
		Mono<String> signal = switch (this.bridge) {
			case CALLBACKS -> created;
			case CACHE -> {
				Mono<String> cached = created.cache();
				cached.subscribe();
				yield cached;
			}
			case ALL_OF -> Mono.fromFuture(future()).then(Mono.just(""));
			case SINK -> {
				Sinks.One<String> sink = Sinks.one();
				onSignal(() -> sink.tryEmitValue(""));
				yield sink.asMono();
			}
		};
		// The second source is subscribed to after the first. Unlike merge(), this never
		// passes the signal on from the subscribing thread
		return Mono.firstWithSignal(signal, Mono.fromRunnable(() -> this.waiting.complete(null)).then(Mono.never()));
	}

	/** How a handler shares a result with other callers. */
	enum Bridge {

		CALLBACKS, SINK, CACHE, ALL_OF

	}

	/**
	 * What a thread has.
	 *
	 * @param user the name in the security context
	 * @param details the details that a handler has set on the authentication
	 * @param tenant the registered thread-local
	 * @param loggedTenant the MDC key of a filter or an interceptor
	 * @param signaller the MDC key of the handler that signals
	 * @param requestId the request id of the current context
	 * @param loggedRequestId the request id in the MDC
	 */
	record Seen(String user, String details, String tenant, String loggedTenant, String signaller, String requestId,
			String loggedRequestId) {
	}

}
