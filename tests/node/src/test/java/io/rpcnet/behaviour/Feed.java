package io.rpcnet.behaviour;

import reactor.core.publisher.Flux;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

/**
 * A contract with a stream that is faster than any client.
 */
@RpcContract(name = "behaviour.Feed")
public interface Feed {

	int ITEM_SIZE = 64 * 1024;

	/**
	 * Emit an item on each demand. The {@link Ledger} records each item as an execution,
	 * and the cancellation as the end of the call.
	 */
	Flux<String> flood(String id);

	@RpcService
	class Service implements Feed {

		private final Ledger ledger;

		Service(Ledger ledger) {
			this.ledger = ledger;
		}

		@Override
		public Flux<String> flood(String id) {
			String item = "x".repeat(ITEM_SIZE);
			return Flux.<String>generate((sink) -> sink.next(item))
				.doOnNext((emitted) -> this.ledger.started(id, "feed"))
				.doOnCancel(() -> this.ledger.finished(id));
		}

	}

}
