package io.rpcnet.behaviour;

import org.springframework.beans.factory.annotation.Value;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;

/**
 * A second contract of the workers, with blocking handlers that are slow.
 */
@RpcContract(name = "behaviour.Reports")
public interface Reports {

	/** Block a thread until the {@link Ledger} releases the call. */
	Mono<String> create(String id);

	@RpcMethod(oneway = true)
	void submit(String id, byte[] attachment);

	/** Respond at once with the name of the worker, on a handler thread. */
	@RpcContract(name = "behaviour.Neighbour")
	interface Neighbour {

		String name();

	}

	/** The contract as the workers declare it. */
	@RpcContract(name = "behaviour.Reports")
	interface Blocking {

		String create(String id);

		@RpcMethod(oneway = true)
		void submit(String id, byte[] attachment);

	}

	@RpcService
	class Service implements Blocking {

		private final Ledger ledger;

		private final String worker;

		Service(Ledger ledger, @Value("${rpcnet.node.label}") String worker) {
			this.ledger = ledger;
			this.worker = worker;
		}

		@Override
		public String create(String id) {
			this.ledger.started(id, this.worker);
			this.ledger.whenReleased(id).block();
			return this.worker;
		}

		@Override
		public void submit(String id, byte[] attachment) {
			create(id);
		}

	}

	@RpcService
	class NeighbourService implements Neighbour {

		private final String worker;

		NeighbourService(@Value("${rpcnet.node.label}") String worker) {
			this.worker = worker;
		}

		@Override
		public String name() {
			return this.worker;
		}

	}

}
