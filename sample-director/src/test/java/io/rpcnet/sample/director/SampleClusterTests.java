package io.rpcnet.sample.director;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts a director, a worker and the client, which find each other and talk over the
 * network. {@link SampleDirectorApplicationTests} needs no ports.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class SampleClusterTests {

	@TempDir
	private Path directory;

	private final Deque<ConfigurableApplicationContext> contexts = new ArrayDeque<>();

	@AfterEach
	void close() {
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void clientPrintsWhatWorkersCountedAndWhatItCannotDecode(CapturedOutput output) throws Exception {
		Path file = Files.writeString(this.directory.resolve("file"), "any text");
		Path undecodable = Files.writeString(this.directory.resolve("old"), "caf\u00e9", StandardCharsets.ISO_8859_1);
		String gossip = gossip(start(SampleDirectorApplication.class, "dev", ""));
		start(Worker.class, "dev", gossip, "--rpcnet.node.label=test-worker", "--rpcnet.node.role=worker",
				"--rpcnet.director.forward=");
		String rpc = "127.0.0.1:" + this.contexts.getLast().getEnvironment().getProperty("local.rpcnet.server.port");
		StubContract forwarded = start(Outsider.class, "dev", "", "--rpcnet.node.role=client",
				"--rpcnet.director.forward=", "--rpcnet.client.directors=" + rpc)
			.getBean(StubContract.class);
		assertThat(forwarded.count("any text".getBytes(StandardCharsets.UTF_8)).worker()).isEqualTo("test-worker");
		ConfigurableApplicationContext client = start(SampleDirectorApplication.class, "dev,client", gossip, "--json",
				file.toString());
		assertThat(client.getBean(AnalyzerClient.class).getExitCode()).isZero();
		client.getBean(AnalyzerClient.class).run(new DefaultApplicationArguments("--json", undecodable.toString()));
		assertThat(SpringApplication.exit(client)).isOne();
		assertThat(output.getOut()).contains("{\"file\":\"" + file + "\",\"bytes\":8,\"words\":4,\"distinct\":2,"
				+ "\"top\":[{\"word\":\"stub\",\"count\":3},{\"word\":\"word\",\"count\":1}],"
				+ "\"workers\":{\"test-worker\":{\"chunks\":1,\"bytes\":8}},\"retries\":0,");
		assertThat(output.getErr()).contains("progress chunks=1 bytes=8 ",
				"demo: '" + undecodable + "' is not text in UTF-8");
		assertThat(output.getOut()).doesNotContain("{\"file\":\"" + undecodable);
	}

	@Test
	void withHttpProfileDirectorPublishesItsSeparateManagementPort() {
		ConfigurableApplicationContext director = start(SampleDirectorApplication.class, "dev,http", "",
				"--server.address=127.0.0.1", "--management.server.port=0");
		Environment environment = director.getEnvironment();
		ServiceInstance instance = director.getBean(DiscoveryClient.class).getInstances("sample-director").get(0);
		assertThat(instance.getUri()).hasToString("https://127.0.0.1:" + environment.getProperty("local.server.port"));
		assertThat(instance.getMetadata()).containsEntry("management.scheme", "http")
			.containsEntry("management.port", environment.getProperty("local.management.port"));
	}

	private ConfigurableApplicationContext start(Class<?> application, String profiles, String seeds,
			String... arguments) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(application).profiles(profiles.split(","))
			.properties("logging.level.root=warn")
			.run(concat(arguments, "--rpcnet.cluster.seeds=" + seeds, "--rpcnet.cluster.port=0",
					"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.server.port=0", "--rpcnet.server.address=127.0.0.1",
					"--rpcnet.dev.directory=" + this.directory.resolve("certificates"), "--server.port=0"));
		this.contexts.push(context);
		return context;
	}

	private String[] concat(String[] arguments, String... more) {
		return Stream.of(arguments, more).flatMap(Arrays::stream).toArray(String[]::new);
	}

	private String gossip(ConfigurableApplicationContext context) {
		return "127.0.0.1:" + context.getEnvironment().getProperty("local.rpcnet.cluster.port");
	}

	@RpcContract(name = "text.WordCount")
	interface StubContract {

		Counts count(byte[] chunk);

	}

	record Counts(String worker, List<String> words, List<Integer> counts) {
	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = StubContract.class)
	static class Outsider {

	}

	// Not a component, so that only the worker has the service
	@EnableAutoConfiguration
	static class Worker {

		@Bean
		@RpcService
		StubContract wordCount() {
			return (chunk) -> {
				assertThat(chunk).isEqualTo("any text".getBytes(StandardCharsets.UTF_8));
				return new Counts("test-worker", List.of("word", "stub"), List.of(1, 3));
			};
		}

	}

}
