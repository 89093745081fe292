package io.rpcnet.lifecycle;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

/**
 * A contract whose responses show which node has executed a call.
 */
@RpcContract(name = "test.Names")
interface Names {

	String name();

	Mono<String> nameLater();

	Mono<String> never();

	Flux<String> endless();

	@RpcService
	class Service implements Names {

		private final String label;

		Service(@Value("${rpcnet.node.label}") String label) {
			this.label = label;
		}

		@Override
		public String name() {
			return this.label;
		}

		@Override
		public Mono<String> nameLater() {
			return Mono.just(this.label);
		}

		@Override
		public Mono<String> never() {
			return Mono.never();
		}

		@Override
		public Flux<String> endless() {
			return nameLater().concatWith(Flux.never());
		}

	}

	@EnableAutoConfiguration
	@Import(Service.class)
	class Server {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Names.class)
	class Caller {

	}

}
