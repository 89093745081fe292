package io.rpcnet.logs;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Sends the log of a node to OpenSearch with the files in {@code deploy/logging}. Needs
 * {@code rsyslog} and {@code rsyslog-elasticsearch}: {@code ./mvnw -Plogs verify}.
 */
@Tag("logs")
class RsyslogTests {

	private static final Path FILES = Path.of("../../deploy/logging");

	private static final Path SETTINGS = Path.of("../../src-docs/src/docs/yaml/log-file.yml");

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	@TempDir
	private static Path directory;

	private static OpenSearch openSearch;

	private static Process rsyslog;

	private static ConfigurableApplicationContext node;

	private static ConfigurableApplicationContext client;

	@BeforeAll
	static void start() throws Exception {
		openSearch = OpenSearch.start(directory.resolve("opensearch"));
		assertThat(openSearch.put("_index_template/rpcnet", FILES.resolve("index-template.json")).toString())
			.isEqualTo("{\"acknowledged\":true}");
		rsyslog = rsyslog();
		node = application(Service.class, "--rpcnet.node.role=worker", "--rpcnet.node.label=orders-1",
				"--rpcnet.access-log.info=true", "--rpcnet.access-log.slow=0ms");
		client = application(Client.class, "--rpcnet.node.role=client", "--rpcnet.cluster.seeds=127.0.0.1:"
				+ node.getEnvironment().getRequiredProperty("local.rpcnet.cluster.port"));
	}

	private static Process rsyslog() throws IOException {
		Path main = Files.writeString(directory.resolve("rsyslog.conf"),
				"$WorkDirectory %s%n$IncludeConfig %s%n".formatted(directory, copy(FILES.resolve("rsyslog.conf"))));
		return new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin exec rsyslogd -n -f \"$0\" -i \"$1\"",
				main.toString(), directory.resolve("pid").toString())
			.redirectErrorStream(true)
			.redirectOutput(directory.resolve("rsyslog.log").toFile())
			.start();
	}

	/** Copy a file for the server and the directories of this test. */
	private static Path copy(Path file) throws IOException {
		return Files.writeString(directory.resolve("rpcnet-" + file.getFileName()),
				Files.readString(file)
					.replace("/var/log", directory.toString())
					.replace("opensearch.example.com", "127.0.0.1")
					.replace("9200", Integer.toString(openSearch.port())));
	}

	// Both have the same settings of the log, of which there is one in a process. The
	// label in it is that of the first
	private static ConfigurableApplicationContext application(Class<?> type, String... arguments) throws IOException {
		return new SpringApplicationBuilder(type).web(WebApplicationType.NONE)
			.properties("spring.config.location=" + copy(SETTINGS), "rpcnet.dev.enabled=true",
					"rpcnet.dev.directory=" + directory.resolve("dev"), "rpcnet.cluster.address=127.0.0.1",
					"rpcnet.cluster.port=0", "rpcnet.server.address=127.0.0.1", "rpcnet.server.port=0")
			.run(arguments);
	}

	@AfterAll
	static void stop() throws Exception {
		if (client != null) {
			client.close();
		}
		if (node != null) {
			node.close();
		}
		if (rsyslog != null) {
			rsyslog.destroy();
			assertThat(rsyslog.waitFor(1, TimeUnit.MINUTES)).isTrue();
		}
		if (openSearch != null) {
			openSearch.close();
		}
	}

	@Test
	void failedCallHasItsKeysAndItsWholeStackTrace() throws Exception {
		client.getBean(Orders.class).fail(context("id-1")).onErrorComplete().block(TIMEOUT);
		JsonNode line = find("request_id:id-1 AND log.level:ERROR");
		assertThat(line.at("/service/node/name").asString()).isEqualTo("orders-1");
		assertThat(line.path("rpc_service").asString()).isEqualTo("shop.Orders");
		assertThat(line.path("method").asString()).isEqualTo("fail");
		assertThat(line.at("/error/stack_trace").asString()).hasSizeGreaterThan(50_000);
		assertThat(written()).contains(line);
	}

	@Test
	void figuresOfTheCallLogAreNumbers() throws Exception {
		client.getBean(Orders.class).count(context("id-2")).block(TIMEOUT);
		assertThat(find("request_id:id-2 AND duration:>0 AND data_size:>=0").path("status").asString()).isEqualTo("OK");
	}

	private static RpcContext context(String requestId) {
		return RpcContext.builder().requestId(requestId).build();
	}

	private static JsonNode find(String query) {
		String path = "rpcnet-*/_search?q=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
		return await().atMost(TIMEOUT)
			.until(() -> openSearch.get(path).at("/hits/hits/0/_source"), (found) -> !found.isMissingNode());
	}

	private static Iterable<JsonNode> written() throws IOException {
		return Files.readAllLines(directory.resolve("rpcnet/orders.json"))
			.stream()
			.map(JsonMapper.shared()::readTree)
			.toList();
	}

	@RpcContract(name = "shop.Orders")
	interface Orders {

		Mono<Integer> count(RpcContext context);

		Mono<Void> fail(RpcContext context);

	}

	@RpcService
	static class OrdersService implements Orders {

		@Override
		public Mono<Integer> count(RpcContext context) {
			return Mono.just(1);
		}

		@Override
		public Mono<Void> fail(RpcContext context) {
			return fail(900);
		}

		private static Mono<Void> fail(int frames) {
			if (frames == 0) {
				throw new IllegalStateException("The order does not exist");
			}
			return fail(frames - 1);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(OrdersService.class)
	static class Service {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Orders.class)
	static class Client {

	}

}
