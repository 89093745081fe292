package io.rpcnet.http;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;

/**
 * Sends requests to a web server on the loopback address.
 *
 * @param port the port of the server
 * @param basePath the path under which it offers contracts
 */
record WebNode(int port, String basePath) {

	static final Duration SOON = Duration.ofMinutes(1);

	private static final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	/** Create the builder of a node that listens on the loopback address. */
	static SpringApplicationBuilder application(WebApplicationType type, Class<?>... sources) {
		return new SpringApplicationBuilder(sources).web(type)
			.properties("server.address=127.0.0.1", "server.port=0", "rpcnet.server.address=127.0.0.1",
					"rpcnet.server.port=0", "rpcnet.client.timeout=1m", "rpcnet.cluster.address=127.0.0.1",
					"rpcnet.cluster.port=0", "rpcnet.warnings.ignore=bypassed-filter-chain");
	}

	static WebNode of(ApplicationContext application, String basePath) {
		return new WebNode(application.getEnvironment().getRequiredProperty("local.server.port", int.class), basePath);
	}

	HttpRequest.Builder request(String path, String... headers) {
		HttpRequest.Builder request = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:%d%s/%s".formatted(this.port, this.basePath, path)))
			.timeout(SOON);
		return (headers.length > 0) ? request.headers(headers) : request;
	}

	HttpRequest.Builder call(String path, String json, String... headers) {
		return request(path, headers).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json));
	}

	HttpResponse<String> post(String path, String json, String... headers) {
		return send(call(path, json, headers));
	}

	/** Send the request with which a browser asks whether a page may make a call. */
	HttpResponse<String> preflight(String path, String origin) {
		return send(request(path, "Origin", origin, "Access-Control-Request-Method", "POST",
				"Access-Control-Request-Headers", "authorization,content-type,rpcnet-timeout")
			.method("OPTIONS", BodyPublishers.noBody()));
	}

	HttpResponse<String> send(HttpRequest.Builder request) {
		return client.sendAsync(request.build(), BodyHandlers.ofString())
			.orTimeout(SOON.toSeconds(), TimeUnit.SECONDS)
			.join();
	}

}
