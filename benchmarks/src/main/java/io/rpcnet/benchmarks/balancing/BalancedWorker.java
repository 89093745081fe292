package io.rpcnet.benchmarks.balancing;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcService;
import io.rpcnet.benchmarks.harness.BootApplications;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Entrant;
import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.harness.Pipe;
import io.rpcnet.benchmarks.harness.WorkCalls;
import io.rpcnet.transport.RpcServer;

/**
 * The JVM of a worker that can be told how long its answers take. Its arguments: its
 * number, and the certificates' folder.
 *
 * @since 0.1.0
 */
public final class BalancedWorker {

	private static final List<String> OPTIONS = List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
			"--enable-native-access=ALL-UNNAMED");

	private static int number;

	/** How long an answer takes; 0 to fail each call at once. */
	private static volatile int millis = 1;

	private static @Nullable ConfigurableApplicationContext context;

	private BalancedWorker() {
	}

	/**
	 * Run a worker.
	 * @param arguments its number, and the certificates' folder
	 * @throws Exception if that is not possible
	 */
	public static void main(String[] arguments) throws Exception {
		number = Integer.parseInt(arguments[0]);
		Pipe.serve((words) -> carryOut(words, new Certificates(Path.of(arguments[1]))));
		System.exit(0);
	}

	static Jvm start(int number, Certificates certificates) throws IOException {
		return Entrant.of(number).start(BalancedWorker.class, OPTIONS, certificates);
	}

	private static Object carryOut(List<String> words, Certificates certificates) {
		return switch (words.get(0)) {
			case "start" -> listen(certificates);
			case "answer" -> {
				millis = Integer.parseInt(words.get(1));
				yield true;
			}
			case "stop" -> {
				if (context != null) {
					context.close();
				}
				yield true;
			}
			default -> throw new IllegalArgumentException("unknown command");
		};
	}

	private static int listen(Certificates certificates) {
		ConfigurableApplicationContext started = BootApplications.start(Application.class, certificates,
				"--spring.grpc.server.enabled=false", "--rpcnet.server.port=0", "--rpcnet.server.address=127.0.0.1",
				"--rpcnet.server.ssl.bundle=node");
		context = started;
		return started.getBean(RpcServer.class).address().getPort();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Working.class)
	static class Application {

	}

	@RpcService
	static class Working implements WorkCalls {

		@Override
		public Mono<Integer> work(int value) {
			int time = millis;
			return (time > 0) ? Mono.just(number).delayElement(Duration.ofMillis(time))
					: Mono.error(new IllegalStateException("out of order"));
		}

	}

}
