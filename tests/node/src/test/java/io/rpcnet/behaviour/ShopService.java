package io.rpcnet.behaviour;

import java.time.Duration;
import java.util.Collections;
import java.util.Objects;

import org.springframework.validation.annotation.Validated;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.service.RpcServerInterceptor;

/**
 * Implements {@link Shop}.
 */
@RpcService
@Validated
public class ShopService implements Shop {

	public static final String REASON = "The database at 10.1.2.3 is read-only";

	private final Ledger ledger;

	ShopService(Ledger ledger) {
		this.ledger = ledger;
	}

	@Override
	public Shop.Order echo(Shop.Order order) {
		return order;
	}

	@Override
	public String repeat(String text, String separator, int times) {
		return String.join(Objects.requireNonNullElse(separator, ""), Collections.nCopies(times, text));
	}

	@Override
	public String find() {
		return null;
	}

	@Override
	public void restock(String id) {
		this.ledger.started(id, "shop");
	}

	@Override
	public byte[] reverse(byte[] content) {
		byte[] reversed = new byte[content.length];
		for (int i = 0; i < content.length; i++) {
			reversed[i] = content[content.length - 1 - i];
		}
		return reversed;
	}

	@Override
	public Flux<Integer> count(int items) {
		return Flux.range(1, items);
	}

	@Override
	public Flux<Integer> countAndCrash(int items) {
		return count(items).concatWith(Mono.error(new IllegalStateException(REASON)));
	}

	@Override
	public void fail(RpcStatus status) {
		throw new RpcException(status, REASON, status.type(), false, null, Duration.ofMillis(2500), null);
	}

	@Override
	public void crash() {
		throw new IllegalStateException(REASON);
	}

	@Override
	public int order(int amount) {
		return amount;
	}

	@Override
	public String intercepted() {
		return "handler";
	}

	@Override
	public void blocked(String id) {
		restock(id);
	}

	@Override
	public Mono<String> exclusive(String id) {
		this.ledger.started(id, "shop");
		return this.ledger.whenReleased(id).thenReturn(id);
	}

	@Override
	public Mono<Shop.Seen> inspect() {
		return Mono.deferContextual((reactor) -> Mono.just(RpcContext.from(reactor)))
			.map((call) -> new Shop.Seen(call.requestId(), call.remaining(), call.metadata(), call.tags(),
					Thread.currentThread().getName(), (call.principal() != null) ? call.principal().getName() : null));
	}

	@Override
	public Flux<Shop.Seen> inspectStream() {
		return inspect().flux();
	}

	@Override
	@RequiresPermission("shop:audit")
	public Mono<String> audit(String id) {
		this.ledger.started(id, "shop");
		return inspect().map(Shop.Seen::caller);
	}

	/**
	 * Changes the results of two methods, and rejects another.
	 */
	static class Interceptor implements RpcServerInterceptor {

		static final int FEE = 100;

		@Override
		public Flux<Object> intercept(Call call, Chain chain) {
			return switch (call.route()) {
				case "behaviour.Shop.intercepted" -> chain.proceed().map((result) -> result + " and interceptor");
				case "behaviour.Shop.blocked" -> Flux.error(new RpcException(RpcStatus.PERMISSION_DENIED, "Closed"));
				case "behaviour.Prices.total" -> chain.proceed().map((total) -> (int) total + FEE);
				default -> chain.proceed();
			};
		}

	}

}
