package io.rpcnet.docs.feign;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.Timeouts;

import static org.awaitility.Awaitility.await;

/**
 * The part of Eureka's REST API with which real clients register and fetch instances.
 * Eureka's own server would change every application of this module.
 */
final class EurekaRegistry implements AutoCloseable {

	private final Map<String, JsonNode> instances = new ConcurrentHashMap<>();

	private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

	EurekaRegistry() throws IOException {
		this.server.createContext("/eureka/apps", this::respond);
		this.server.start();
	}

	private void respond(HttpExchange exchange) throws IOException {
		if (exchange.getRequestMethod().equals("POST")) {
			JsonNode instance = JsonMapper.shared().readTree(exchange.getRequestBody()).get("instance");
			this.instances.put(instance.get("instanceId").asString(), instance);
		}
		if (exchange.getRequestMethod().equals("GET")) {
			ObjectNode body = JsonMapper.shared().createObjectNode();
			ArrayNode all = body.putObject("applications").putArray("application");
			this.instances.values()
				.stream()
				.collect(Collectors.groupingBy((each) -> each.get("app").asString()))
				.forEach((name, found) -> all.addObject().put("name", name).putArray("instance").addAll(found));
			exchange.getResponseHeaders().set("Content-Type", "application/json");
			exchange.sendResponseHeaders(200, 0);
			JsonMapper.shared().writeValue(exchange.getResponseBody(), body);
		}
		else {
			exchange.sendResponseHeaders(204, -1);
		}
		exchange.close();
	}

	/** Return the given command-line arguments, and those for using this registry. */
	String[] with(String... arguments) {
		return Stream
			.concat(Stream
				.of("--eureka.client.enabled=true", "--eureka.instance.hostname=127.0.0.1",
						"--eureka.client.disable-delta=true", "--eureka.client.should-unregister-on-shutdown=false",
						"--eureka.client.service-url.defaultZone=http://127.0.0.1:%d/eureka/"
							.formatted(this.server.getAddress().getPort())),
					Stream.of(arguments))
			.toArray(String[]::new);
	}

	void awaitInstances(String status, int count) {
		await().atMost(Timeouts.SOON)
			.until(() -> this.instances.values()
				.stream()
				.filter((each) -> each.get("status").asString().equals(status))
				.count() == count);
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
