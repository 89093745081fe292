package io.rpcnet.lifecycle;

import java.util.List;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcBroadcast;

/**
 * Applications with a service that responds with the label of its node.
 */
final class Caches {

	private Caches() {
	}

	/**
	 * Return the sorted labels of the nodes that a broadcast reaches, or their failures.
	 */
	static Mono<List<String>> clearAll(ApplicationContext application) {
		return application.getBean(RpcBroadcast.class)
			.call(Cache.class, Cache::clear)
			.map((answer) -> (answer.failure() != null) ? answer.failure().toString() : answer.value())
			.collectSortedList();
	}

	@RpcContract(name = "lifecycle.Cache")
	interface Cache {

		Mono<String> clear();

	}

	@RpcService
	static class CacheService implements Cache {

		@Value("${rpcnet.node.label}")
		private String label;

		@Override
		public Mono<String> clear() {
			return Mono.just(this.label);
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Cache.class)
	static class Caller {

	}

	@Import(CacheService.class)
	static class Peer extends Caller {

	}

}
