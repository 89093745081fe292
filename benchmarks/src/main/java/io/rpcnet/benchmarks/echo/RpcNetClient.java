package io.rpcnet.benchmarks.echo;

import java.util.ArrayList;
import java.util.List;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.benchmarks.harness.BootApplications;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Completion;
import io.rpcnet.benchmarks.harness.ListedMembers;
import io.rpcnet.benchmarks.harness.Observing;
import io.rpcnet.client.ImportRpcClients;

/**
 * This starter's typed client, with its defaults, more or less observed. Where there is a
 * tracer, calls belong to the trace of a request that is being handled.
 */
public final class RpcNetClient implements EchoClient {

	private final Observing observing;

	private @Nullable Echo echo;

	private @Nullable Observation request;

	public RpcNetClient(Observing observing) {
		this.observing = observing;
	}

	@Override
	public void connect(int port, Certificates certificates) {
		List<String> settings = new ArrayList<>(
				List.of("--spring.grpc.server.enabled=false", "--rpcnet.client.ssl.bundle=node",
						// The first call is made before there is a connection
						"--rpcnet.client.wait-for-worker=30s"));
		if (this.observing.isGuarded()) {
			settings.add("--benchmarks.member=127.0.0.1:" + port);
			settings.addAll(this.observing.relaysTokens() ? List.of("--rpcnet.client.token.relay=true")
					: certificates.token().ofClient());
		}
		else {
			settings.add("--rpcnet.client.contracts.[benchmarks.Echo].addresses=127.0.0.1:" + port);
		}
		ConfigurableApplicationContext context = BootApplications.start(Application.class, certificates, this.observing,
				settings.toArray(String[]::new));
		this.echo = context.getBean(Echo.class);
		if (this.observing.isTraced()) {
			this.request = Observation.start("request", context.getBean(ObservationRegistry.class));
		}
	}

	private Echo echo() {
		if (this.echo == null) {
			throw new IllegalStateException("not connected");
		}
		return this.echo;
	}

	@Override
	public void record(EchoRecord value, Completion completion) {
		Mono<EchoRecord> answer = echo().record(value);
		Observation parent = this.request;
		Mono<EchoRecord> traced = (parent != null)
				? answer.contextWrite((context) -> context.put(ObservationThreadLocalAccessor.KEY, parent)) : answer;
		traced.subscribe(completion::succeeded, completion::failed);
	}

	@Override
	public void bytes(byte[] value, Completion completion) {
		echo().bytes(value).subscribe((answer) -> completion.succeeded(answer.length), completion::failed);
	}

	@Override
	public void stream(int items, Completion completion) {
		count(echo().stream(items), completion);
	}

	@Override
	public void timedStream(int items, Completion completion) {
		count(echo().timedStream(items), completion);
	}

	private static void count(Flux<byte[]> items, Completion completion) {
		int[] came = new int[1];
		items.subscribe((item) -> came[0]++, completion::failed, () -> completion.succeeded(came[0]));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Echo.class)
	static class Application {

		// Only members of the cluster get the application's token
		@Bean
		@ConditionalOnProperty("benchmarks.member")
		ListedMembers server(@Value("${benchmarks.member}") String address) {
			return ListedMembers.of("benchmarks.Echo", address);
		}

	}

}
