package io.rpcnet.behaviour.http;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.behaviour.Ledger;
import io.rpcnet.behaviour.Reports;

/**
 * A contract before and after a compatible change. Each method returns the name of its
 * worker.
 */
final class Stock {

	static final String CONTRACT = "behaviour.Stock";

	private Stock() {
	}

	@RpcContract(name = CONTRACT)
	interface Old {

		String count(String item, String store);

		@RpcMethod(idempotent = true)
		Mono<String> read(String id);

		Mono<String> write(String id);

	}

	@RpcContract(name = CONTRACT)
	interface New {

		String count(String item, String store, String unit);

		String reserve();

	}

	@RpcService
	static class OldService implements Old {

		private final Ledger ledger;

		private final String worker;

		OldService(Ledger ledger, @Value("${rpcnet.node.label}") String worker) {
			this.ledger = ledger;
			this.worker = worker;
		}

		@Override
		public String count(String item, String store) {
			return this.worker;
		}

		@Override
		public Mono<String> read(String id) {
			return write(id);
		}

		@Override
		public Mono<String> write(String id) {
			this.ledger.started(id, this.worker);
			return this.ledger.whenReleased(id).thenReturn(this.worker);
		}

	}

	@RpcService
	static class NewService implements New {

		@Override
		public String count(String item, String store, String unit) {
			return "new in " + unit;
		}

		@Override
		public String reserve() {
			return "new";
		}

	}

	@EnableAutoConfiguration
	@Import(OldService.class)
	static class OldApplication {

	}

	@EnableAutoConfiguration
	@Import({ NewService.class, Reports.NeighbourService.class })
	static class NewApplication {

	}

}
