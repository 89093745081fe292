package io.rpcnet.benchmarks.echo;

import javax.net.ssl.SSLContext;

import org.apache.hc.client5.http.classic.HttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

import io.rpcnet.benchmarks.harness.BootApplications;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Completion;

/**
 * An HTTP service client on Boot's {@code RestClient} and Apache HttpClient, with the
 * default metrics. Its pool has one connection for each calling thread.
 */
public final class HttpExchangeClient implements EchoClient {

	private static final int MAX_CONNECTIONS = 10_000;

	private @Nullable EchoExchange echo;

	@Override
	public void connect(int port, Certificates certificates) {
		ApplicationContext context = BootApplications.start(Application.class, certificates);
		SSLContext tls = context.getBean(SslBundles.class).getBundle("node").createSslContext();
		RestClient rest = context.getBean(RestClient.Builder.class)
			.baseUrl("https://127.0.0.1:" + port)
			.requestFactory(new HttpComponentsClientHttpRequestFactory(pooling(tls)))
			.build();
		this.echo = HttpServiceProxyFactory.builderFor(RestClientAdapter.create(rest))
			.build()
			.createClient(EchoExchange.class);
	}

	private static HttpClient pooling(SSLContext tls) {
		return HttpClients.custom()
			.setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
				.setTlsSocketStrategy(new DefaultClientTlsStrategy(tls))
				.setMaxConnTotal(MAX_CONNECTIONS)
				.setMaxConnPerRoute(MAX_CONNECTIONS)
				.build())
			// Otherwise, a connection with a client certificate is never reused
			.disableConnectionState()
			.build();
	}

	@Override
	public void record(EchoRecord value, Completion completion) {
		if (this.echo == null) {
			throw new IllegalStateException("not connected");
		}
		completion.succeeded(this.echo.record(value));
	}

	@Override
	public boolean isBlocking() {
		return true;
	}

	interface EchoExchange {

		@PostExchange("/record")
		EchoRecord record(@RequestBody EchoRecord value);

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
