package io.rpcnet.benchmarks.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcService;

/**
 * A worker that records what it executes.
 *
 * @since 0.1.0
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(ChaosWorker.Work.class)
public class ChaosWorker {

	/**
	 * Run a worker.
	 * @param arguments its settings
	 */
	public static void main(String[] arguments) {
		new SpringApplicationBuilder(ChaosWorker.class).web(WebApplicationType.NONE).run(arguments);
	}

	@RpcService
	static class Work implements ChaosWork.OfWorker {

		private final Executions executions;

		Work(@Value("${chaos.directory}") Path directory, @Value("${rpcnet.node.label}") String label)
				throws IOException {
			this.executions = new Executions(directory, label);
		}

		@Override
		public Mono<Integer> idempotent(int id, int millis) {
			return execute(id, millis);
		}

		@Override
		public Mono<Integer> other(int id, int millis) {
			return execute(id, millis);
		}

		@Override
		public Mono<Void> oneWay(int id, int millis) {
			return execute(id, millis).then();
		}

		private Mono<Integer> execute(int id, int millis) {
			this.executions.add(id);
			Mono<Integer> answer = Mono.just(id);
			return (millis > 0) ? answer.delayElement(Duration.ofMillis(millis)) : answer;
		}

	}

}
