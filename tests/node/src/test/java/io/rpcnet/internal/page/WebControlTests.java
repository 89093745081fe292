package io.rpcnet.internal.page;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.NodesExtension;
import io.rpcnet.lifecycle.RpcDrain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WebControl}.
 */
@Tag("slow")
class WebControlTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.webServer()
		.properties("rpcnet.server.enabled=true", "management.endpoint.rpcnetui.access=unrestricted",
				"spring.jmx.enabled=true", "spring.jmx.unique-names=true",
				"management.endpoints.jmx.exposure.include=rpcnet");

	@ParameterizedTest
	@CsvSource({ "rpcnetui, unrestricted, must be exposed over HTTP", "*, read-only, must be exposed over HTTP",
			"*, '', is read-only on the application" })
	void whenEndpointCannotDrainOverHttpThenPageCannot(String exposed, String access, String reason) throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Application.class,
				"--management.endpoints.web.exposure.include=" + exposed,
				"--management.endpoint.rpcnet.access=" + access);
		HttpResponse<String> response = drain(node);
		assertThat(response.statusCode()).isEqualTo(403);
		assertThat(response.body()).contains(reason);
		assertThat(node.getBean(RpcDrain.class).state()).isEqualTo(RpcDrain.State.ACTIVE);
	}

	private static HttpResponse<String> drain(ConfigurableApplicationContext node) throws Exception {
		URI action = URI.create("http://127.0.0.1:%s/actuator/rpcnetui/drain"
			.formatted(node.getEnvironment().getProperty("local.server.port")));
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(action)
				.header("Content-Type", "application/json")
				.POST(BodyPublishers.ofString("{}"))
				.build(), BodyHandlers.ofString());
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
