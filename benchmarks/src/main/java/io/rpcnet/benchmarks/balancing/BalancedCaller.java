package io.rpcnet.benchmarks.balancing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.rpcnet.benchmarks.harness.BootApplications;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Completion;
import io.rpcnet.benchmarks.harness.ListedMembers;
import io.rpcnet.benchmarks.harness.OpenLoop;
import io.rpcnet.benchmarks.harness.WorkCalls;
import io.rpcnet.client.ImportRpcClients;

/**
 * An application that calls the workers, and counts which of them answer.
 */
final class BalancedCaller implements AutoCloseable {

	/** The workers that all callers of this JVM see. */
	static final ListedMembers MEMBERS = new ListedMembers();

	private static final Duration DEADLINE = Duration.ofSeconds(10);

	private final ConfigurableApplicationContext context;

	private final WorkCalls calls;

	private volatile AtomicIntegerArray answers = new AtomicIntegerArray(0);

	BalancedCaller(Certificates certificates, String... settings) {
		// This JVM has a system property that looks like a setting
		List<String> all = new ArrayList<>(List.of("--spring.grpc.server.enabled=false",
				"--rpcnet.client.ssl.bundle=node", "--logging.level.io.rpcnet.internal.settings=ERROR"));
		all.addAll(List.of(settings));
		this.context = BootApplications.start(Application.class, certificates, all.toArray(String[]::new));
		this.calls = this.context.getBean(WorkCalls.class);
	}

	/** Call the workers, after one call that throws if none of them can be reached. */
	void warmUp(double perSecond, Duration duration) throws InterruptedException {
		this.calls.work(1).block();
		call(perSecond, duration);
	}

	/**
	 * Call the workers.
	 * @param perSecond how many calls to begin a second
	 * @param duration for how long
	 * @return what came of it
	 */
	OpenLoop.Result call(double perSecond, Duration duration) throws InterruptedException {
		this.answers = new AtomicIntegerArray(Balancing.WORKERS);
		return new OpenLoop(this::call).run(perSecond, duration, DEADLINE, (failure) -> OpenLoop.Outcome.FAILED);
	}

	private void call(Completion completion) {
		this.calls.work(1).subscribe((worker) -> {
			this.answers.incrementAndGet(worker);
			completion.succeeded(worker);
		}, completion::failed);
	}

	/**
	 * Return how many of the last calls some workers have answered.
	 * @param workers their numbers
	 * @return the share in percent
	 */
	double share(int... workers) {
		double some = 0;
		double all = 0;
		for (int i = 0; i < this.answers.length(); i++) {
			all += this.answers.get(i);
		}
		for (int worker : workers) {
			some += this.answers.get(worker);
		}
		return 100 * some / all;
	}

	@Override
	public void close() {
		this.context.close();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = WorkCalls.class)
	static class Application {

		@Bean
		ListedMembers members() {
			return MEMBERS;
		}

	}

}
