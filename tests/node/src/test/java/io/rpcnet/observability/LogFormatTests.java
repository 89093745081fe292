package io.rpcnet.observability;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.logging.LoggingSystemProperty;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what the log says of calls in plain text and in Spring Boot's structured
 * formats.
 */
@ExtendWith(OutputCaptureExtension.class)
class LogFormatTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	@AfterEach
	void stop() {
		// Boot leaves the format to all applications that start later in this process
		Stream
			.of(LoggingSystemProperty.CONSOLE_STRUCTURED_FORMAT, LoggingSystemProperty.FILE_STRUCTURED_FORMAT,
					LoggingSystemProperty.LOG_FILE)
			.forEach((property) -> System.clearProperty(property.getEnvironmentVariableName()));
	}

	private Remote start(String... arguments) {
		ConfigurableApplicationContext application = this.nodes.start(Application.class, arguments);
		this.nodes.join("one", application, Map.of(), "log.Remote");
		return application.getBean(Caller.class).remote();
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "ecs", "gelf", "logstash" })
	void structuredLineHasEachKeyOnce(String format, CapturedOutput output) {
		start("--rpcnet.access-log.info=true", "--rpcnet.access-log.slow=0ms",
				"--logging.structured.format.console=" + format)
			.answer(RpcContext.builder().requestId("id-4").build())
			.block(SOON);
		String line = await(output, "server call to log.Remote.answer ended with OK");
		assertThat(line).containsOnlyOnce("request_id\":\"id-4\"")
			.contains("response_size\":")
			.contains("worker_id\":", "log.Remote");
		assertThat(JsonMapper.shared().readTree(line).isObject()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "ecs, /service/node/name", "gelf, /_service_node_name", "logstash, /service_node_name" })
	void structuredLineNamesItsNode(String format, String field, CapturedOutput output) {
		start("--rpcnet.node.label=${rpcnet.node.role}-3", "--rpcnet.node.role=worker",
				"--logging.structured.format.console=" + format);
		String line = await(output, "RPC listener started");
		assertThat(JsonMapper.shared().readTree(line).at(field).asString()).isEqualTo("worker-3");
	}

	@Test
	@Tag("slow")
	void whenApplicationNamesTheNodeInItsLogThenThatIsTheName(CapturedOutput output) {
		start("--rpcnet.node.label=worker-3", "--logging.structured.format.console=ecs",
				"--logging.structured.ecs.service.node-name=mine");
		assertThat(await(output, "RPC listener started")).contains("\"mine\"").doesNotContain("worker-3");
	}

	@Test
	void textThatIsThrownStaysWithinItsLine(CapturedOutput output) {
		start().fail().onErrorComplete().block(SOON);
		assertThat(output).contains("IllegalStateException: first\\n\\u001B[31msecond").doesNotContain("\u001b[31m");
	}

	@Test
	@Tag("slow")
	void structuredLineKeepsWhatIsThrownAsItIs(CapturedOutput output) {
		start("--logging.structured.format.console=ecs").fail().onErrorComplete().block(SOON);
		assertThat(JsonMapper.shared().readTree(await(output, "31msecond")).at("/error/message").asString())
			.isEqualTo("first\n\u001b[31msecond");
	}

	@Test
	void structuredFileBesideAPlainConsoleHasTheClassOfWhatIsThrown(CapturedOutput output) throws IOException {
		Path file = this.nodes.newDirectory().resolve("log.json");
		start("--logging.structured.format.file=ecs", "--logging.file.name=" + file).fail()
			.onErrorComplete()
			.block(SOON);
		assertThat(output).contains("IllegalStateException: first\\n\\u001B[31msecond").doesNotContain("\u001b[31m");
		assertThat(Files.readAllLines(file)).filteredOn((line) -> line.contains("31msecond"))
			.isNotEmpty()
			.allSatisfy((line) -> assertThat(JsonMapper.shared().readTree(line).at("/error/type").asString())
				.isEqualTo("java.lang.IllegalStateException"));
	}

	private static String await(CapturedOutput output, String text) {
		return Awaitility.await()
			.atMost(SOON)
			.until(() -> output.getOut().lines().filter((line) -> line.contains(text)).findFirst().orElse(null),
					(line) -> line != null);
	}

	@RpcContract(name = "log.Remote")
	interface Remote {

		Mono<String> answer(RpcContext context);

		Mono<Void> fail();

	}

	@RpcService
	static class Service implements Remote {

		@Override
		public Mono<String> answer(RpcContext context) {
			return Mono.just("");
		}

		@Override
		public Mono<Void> fail() {
			return Mono.error(new IllegalStateException("first\n\u001b[31msecond"));
		}

	}

	record Caller(Remote remote) {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Remote.class)
	@Import(Service.class)
	static class Application {

		@Bean
		Caller caller(@RpcClient Remote remote) {
			return new Caller(remote);
		}

	}

}
