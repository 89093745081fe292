package io.rpcnet.identity;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.TimeUnit;

import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.Timeouts;

/**
 * Sends HTTP requests to an application.
 */
final class Requests {

	private static final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private Requests() {
	}

	static URI uri(ConfigurableApplicationContext application, String path) {
		return URI.create("http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port") + path);
	}

	/**
	 * Send a POST request.
	 * @param headers names and values. A header whose value is null is omitted
	 */
	static HttpResponse<String> post(ConfigurableApplicationContext application, String path, String json,
			String... headers) {
		HttpRequest.Builder request = HttpRequest.newBuilder(uri(application, path))
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(json));
		for (int i = 0; i < headers.length; i += 2) {
			if (headers[i + 1] != null) {
				request.header(headers[i], headers[i + 1]);
			}
		}
		return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
			.orTimeout(Timeouts.SOON.toSeconds(), TimeUnit.SECONDS)
			.join();
	}

}
