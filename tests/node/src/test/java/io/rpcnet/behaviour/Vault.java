package io.rpcnet.behaviour;

import java.security.Principal;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;

/**
 * A contract whose HTTP callers must be authenticated. Each method records its execution
 * in the {@link Ledger}, and returns the name of the caller.
 */
@RpcContract(name = "behaviour.Vault")
interface Vault {

	/** Has no access rule. */
	Mono<String> look(String id);

	/** Return the name of the handler's thread. */
	Mono<String> thread();

	Mono<String> open(String id);

	Flux<String> watch(String id);

	@RpcMethod(oneway = true)
	Mono<Void> lock(String id);

	@RpcService
	class Service implements Vault {

		private final Ledger ledger;

		Service(Ledger ledger) {
			this.ledger = ledger;
		}

		@Override
		public Mono<String> look(String id) {
			this.ledger.started(id, "vault");
			return Mono.deferContextual((reactor) -> Mono.justOrEmpty(RpcContext.from(reactor).principal()))
				.map(Principal::getName);
		}

		@Override
		public Mono<String> thread() {
			return Mono.just(Thread.currentThread().getName());
		}

		@Override
		@RequiresPermission("vault:open")
		public Mono<String> open(String id) {
			return look(id);
		}

		@Override
		@RequiresPermission("vault:open")
		public Flux<String> watch(String id) {
			return look(id).flux();
		}

		@Override
		@RequiresPermission("vault:open")
		public Mono<Void> lock(String id) {
			return look(id).then();
		}

	}

}
