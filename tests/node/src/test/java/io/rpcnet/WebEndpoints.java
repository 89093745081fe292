package io.rpcnet;

import java.net.http.HttpClient;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** Access to the web server of a node. */
public final class WebEndpoints {

	// The default would be Reactor Netty, which shares its allocator with the nodes
	private static final JdkClientHttpRequestFactory REQUESTS = new JdkClientHttpRequestFactory(
			HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());

	private WebEndpoints() {
	}

	/**
	 * Return a client that treats no response status as an error.
	 * @param node a node with a web server
	 * @return a client whose base URL is that of the server
	 */
	public static RestClient client(ConfigurableApplicationContext node) {
		return RestClient.builder()
			.requestFactory(REQUESTS)
			.baseUrl("http://127.0.0.1:" + node.getEnvironment().getRequiredProperty("local.server.port"))
			.defaultStatusHandler((status) -> true, (request, response) -> {
			})
			.build();
	}

}
