package io.rpcnet.internal.http.openapi;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.NodesExtension;
import io.rpcnet.Timeouts;
import io.rpcnet.internal.http.TicketService;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.http.catalog.OfferedContracts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the OpenAPI document of a director.
 */
@Tag("slow")
class OpenApiDirectorTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.webServer()
		.properties("rpcnet.http.contracts=shop.*", "rpcnet.http.openapi.anonymous=true");

	private final HttpClient client = HttpClient.newHttpClient();

	@Test
	void whenWorkerJoinsThenDirectorHasTheSameDocument() throws Exception {
		ConfigurableApplicationContext director = this.nodes.start(Director.class, "--rpcnet.node.role=director",
				"--rpcnet.director.forward=shop.*");
		assertThat(document(director).required("paths")).isEmpty();
		JsonNode expected = document(this.nodes.start(Worker.class, NodesExtension.seed(director)));
		assertThat(expected.required("paths")).isNotEmpty();
		Awaitility.await()
			.atMost(Timeouts.SOON)
			.untilAsserted(() -> assertThat(document(director)).isEqualTo(expected));
		OpenApiDocuments documents = new OpenApiDocuments(director.getBean(HttpSettings.class),
				director.getBean(OfferedContracts.class), director.getEnvironment());
		assertThat(documents.get().block()).as("the cached document").isSameAs(documents.get().block());
	}

	private JsonNode document(ConfigurableApplicationContext node) throws Exception {
		URI location = URI.create(
				node.getEnvironment().resolvePlaceholders("http://127.0.0.1:${local.server.port}/rpc/openapi.json"));
		return JsonMapper.shared()
			.readTree(this.client.send(HttpRequest.newBuilder(location).build(), BodyHandlers.ofString()).body());
	}

	@EnableAutoConfiguration
	static class Director {

	}

	@EnableAutoConfiguration
	@Import(TicketService.class)
	static class Worker {

	}

}
