package io.rpcnet.internal.http;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import org.springframework.context.SmartLifecycle;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.lifecycle.AbstractLifecycle;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.lifecycle.RpcDrain;

/**
 * Ends the event streams that are still open after the drain, because their clients do
 * not read. They would otherwise delay the graceful shutdown of the web server.
 */
public final class OpenStreams extends AbstractLifecycle implements SmartLifecycle {

	/** The time for clients to read the last event. */
	private static final Duration GRACE = Duration.ofSeconds(1);

	private final Set<HttpExchange> exchanges = ConcurrentHashMap.newKeySet();

	/** Track an exchange while its response is written. */
	Mono<Void> track(HttpExchange exchange, Mono<Void> response) {
		return response.doFirst(() -> this.exchanges.add(exchange))
			.doFinally((signal) -> this.exchanges.remove(exchange));
	}

	@Override
	public int getPhase() {
		return RpcDrain.PHASE - 1;
	}

	@Override
	public void stop() {
		super.stop();
		List<HttpExchange> left = List.copyOf(this.exchanges);
		if (!left.isEmpty()) {
			RpcScheduler.TIMERS.get()
				.schedule(() -> left.stream().filter(this.exchanges::contains).forEach(HttpExchange::abort),
						GRACE.toMillis(), TimeUnit.MILLISECONDS);
		}
	}

}
