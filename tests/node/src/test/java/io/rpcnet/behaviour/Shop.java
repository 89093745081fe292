package io.rpcnet.behaviour;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;

import jakarta.validation.constraints.Min;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcStatus;

/**
 * A contract with each kind of result and failure. HTTP callers may be anonymous.
 */
@RpcContract(name = "behaviour.Shop")
public interface Shop {

	Order echo(Order order);

	String repeat(String text, String separator, int times);

	/** Return null. */
	String find();

	/** Record an execution in the {@link Ledger}. */
	void restock(String id);

	byte[] reverse(byte[] content);

	Flux<Integer> count(int items);

	/** Emit items, and then fail with {@code INTERNAL}. */
	Flux<Integer> countAndCrash(int items);

	/** Fail with a status and {@link ShopService#REASON}. */
	void fail(RpcStatus status);

	/** Throw an exception with {@link ShopService#REASON} that nothing maps. */
	void crash();

	int order(@Min(1) int amount);

	/** Return {@code "handler"}, which an interceptor changes. */
	String intercepted();

	/** Record an execution, unless an interceptor rejects the call. */
	void blocked(String id);

	/** Pause while the {@link Ledger} holds the call. Only one call may be in flight. */
	Mono<String> exclusive(String id);

	Mono<Seen> inspect();

	Flux<Seen> inspectStream();

	/** Return the name of the caller, who needs {@code shop:audit}. */
	Mono<String> audit(String id);

	record Order(long id, BigDecimal price, LocalDate day, String note, String coupon) {

	}

	/**
	 * The context of a call, as the handler sees it.
	 */
	record Seen(String requestId, Duration remaining, Map<String, String> metadata, Map<String, String> tags,
			String thread, String caller) {

	}

}
