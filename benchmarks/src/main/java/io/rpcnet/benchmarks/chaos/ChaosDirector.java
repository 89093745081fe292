package io.rpcnet.benchmarks.chaos;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

/**
 * A director that passes each call on to a worker.
 *
 * @since 0.1.0
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@ImportRpcClients(types = ChaosWork.OfWorker.class)
@Import(ChaosDirector.Work.class)
public class ChaosDirector {

	/**
	 * Run a director.
	 * @param arguments its settings
	 */
	public static void main(String[] arguments) {
		new SpringApplicationBuilder(ChaosDirector.class).web(WebApplicationType.NONE).run(arguments);
	}

	@RpcService
	static class Work implements ChaosWork.OfDirector {

		private final ChaosWork.OfWorker workers;

		Work(ChaosWork.OfWorker workers) {
			this.workers = workers;
		}

		@Override
		public Mono<Integer> idempotent(int id, int millis) {
			return this.workers.idempotent(id, millis);
		}

		@Override
		public Mono<Integer> other(int id, int millis) {
			return this.workers.other(id, millis);
		}

	}

}
