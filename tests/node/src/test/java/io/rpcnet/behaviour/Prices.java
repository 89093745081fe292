package io.rpcnet.behaviour;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import jakarta.validation.constraints.Min;
import org.slf4j.MDC;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.validation.annotation.Validated;
import reactor.core.publisher.Mono;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcNonBlocking;
import io.rpcnet.RpcService;

/**
 * The caller's view of a service whose methods are declared not to block. HTTP callers
 * may be anonymous.
 */
@RpcContract(name = "behaviour.Prices")
interface Prices {

	String thread();

	/** Return a price only for tea. */
	Integer find(String article);

	int total(int pieces);

	/** Record an execution in the {@link Ledger}. */
	void update(String id);

	@RpcMethod(oneway = true)
	void touch(String id);

	void reject(String id) throws JobRejectedException;

	/** Complete when the {@link Ledger} releases the call. Only one may be in flight. */
	Mono<String> quote(String id) throws JobRejectedException;

	/** Return what the handler finds in thread-locals. Needs {@code shop:audit}. */
	Mono<Seen> inspect();

	record Seen(String requestId, String loggedId, Duration remaining, String caller) {

	}

	@RpcContract(name = "behaviour.Prices")
	interface Exported {

		String thread();

		Optional<Integer> find(String article);

		int total(@Min(1) int pieces);

		void update(String id);

		@RpcMethod(oneway = true)
		void touch(String id);

		void reject(String id) throws JobRejectedException;

		CompletableFuture<String> quote(String id) throws JobRejectedException;

		@RequiresPermission("shop:audit")
		Seen inspect();

	}

	@RpcService
	@RpcNonBlocking
	@Validated
	class Service implements Exported {

		private final Ledger ledger;

		Service(Ledger ledger) {
			this.ledger = ledger;
		}

		@Override
		public String thread() {
			return Thread.currentThread().getName();
		}

		@Override
		public Optional<Integer> find(String article) {
			return "tea".equals(article) ? Optional.of(3) : Optional.empty();
		}

		@Override
		public int total(int pieces) {
			return 3 * pieces;
		}

		@Override
		public void update(String id) {
			this.ledger.started(id, "prices");
		}

		@Override
		public void touch(String id) {
			update(id);
		}

		@Override
		public void reject(String id) throws JobRejectedException {
			throw new JobRejectedException(id);
		}

		@Override
		public CompletableFuture<String> quote(String id) {
			update(id);
			return this.ledger.whenReleased(id).thenReturn(id).toFuture();
		}

		@Override
		public Seen inspect() {
			RpcContext call = RpcContext.current();
			return new Seen(call.requestId(), MDC.get("request_id"), call.remaining(),
					SecurityContextHolder.getContext().getAuthentication().getName());
		}

	}

}
