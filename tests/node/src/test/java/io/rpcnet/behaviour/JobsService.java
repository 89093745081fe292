package io.rpcnet.behaviour;

import org.springframework.beans.factory.annotation.Value;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcService;

/**
 * Records each execution in the {@link Ledger}, and pauses there while a call is held.
 */
@RpcService
public class JobsService implements Jobs {

	private final Ledger ledger;

	private final String worker;

	JobsService(Ledger ledger, @Value("${rpcnet.node.label}") String worker) {
		this.ledger = ledger;
		this.worker = worker;
	}

	@Override
	public Mono<String> request(String id) {
		return execute(id).thenReturn(id).doOnCancel(() -> this.ledger.cancelled(id));
	}

	@Override
	public Mono<Void> oneWay(String id) {
		return execute(id);
	}

	@Override
	public Flux<String> stream(String id) {
		return Flux.just(id).concatWith(execute(id).thenReturn("end")).doOnCancel(() -> this.ledger.cancelled(id));
	}

	@Override
	public Flux<String> channel(Flux<String> items) {
		return items.switchOnFirst(
				(first, all) -> first.hasValue() ? all.concatWith(execute(first.get()).cast(String.class)) : all);
	}

	private Mono<Void> execute(String id) {
		this.ledger.started(id, this.worker);
		return this.ledger.whenReleased(id).doOnSuccess((nothing) -> this.ledger.finished(id));
	}

}
