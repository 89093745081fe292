package io.rpcnet.observability;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.micrometer.tracing.Tracer;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.MDC;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.micrometer.tracing.autoconfigure.MicrometerTracingAutoConfiguration;
import org.springframework.boot.micrometer.tracing.autoconfigure.NoopTracerAutoConfiguration;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.OpenTelemetryTracingAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.actuate.web.server.TomcatReactiveManagementContextAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the traces of calls over HTTP.
 */
@Tag("slow")
class HttpTracingTests {

	private static final String TRACE_ID = "0af7651916cd43dd8448eb211c80319c";

	private static final String SPAN_ID = "b7ad6b7169203331";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.webServer()
		.properties("rpcnet.http.contracts=*", "rpcnet.http.anonymous=*", "rpcnet.client.timeout=1m");

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void spanOfCallIsChildOfSpanOfRequest(WebApplicationType type) throws Exception {
		ConfigurableApplicationContext node = this.nodes.start(Worker.class, (builder) -> builder.web(type));
		for (String method : List.of("traceId", "traceIds")) {
			assertThat(post(node, method).body()).contains(TRACE_ID);
			List<SpanData> spans = takeSpans(node, 2);
			assertThat(spans).extracting(SpanData::getTraceId).containsExactly(TRACE_ID, TRACE_ID);
			assertThat(spans.get(0).getName()).isEqualTo("http post /rpc/**");
			assertThat(spans.get(1).getName()).contains("trace.Web", method);
			assertThat(spans).extracting(SpanData::getParentSpanId).containsExactly(SPAN_ID, spans.get(0).getSpanId());
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void traceStateIsPassedOn(WebApplicationType type) throws Exception {
		assertThat(post(this.nodes.start(Worker.class, (builder) -> builder.web(type)), "state").body())
			.isEqualTo("\"7\"");
	}

	@Test
	void directorWithoutTracerPassesTraceOn() throws Exception {
		ConfigurableApplicationContext worker = this.nodes.start(Worker.class,
				(builder) -> builder.web(WebApplicationType.NONE), "--rpcnet.http.contracts=");
		ConfigurableApplicationContext director = this.nodes.start(Untraced.class, NodesExtension.seed(worker),
				"--rpcnet.node.role=director", "--rpcnet.director.forward=trace.*");
		assertThat(director.getBeanNamesForType(Tracer.class)).isEmpty();
		await().untilAsserted(() -> assertThat(post(director, "traceId").body()).contains(TRACE_ID));
		await().untilAsserted(() -> assertThat(spans(worker)).extracting(SpanData::getParentSpanId).contains(SPAN_ID));
		assertThat(post(director, "state").body()).isEqualTo("\"7\"");
	}

	private static HttpResponse<String> post(ConfigurableApplicationContext node, String method) throws Exception {
		URI uri = URI.create("http://127.0.0.1:%s/rpc/trace.Web/v1/%s"
			.formatted(node.getEnvironment().getProperty("local.server.port"), method));
		HttpRequest request = HttpRequest.newBuilder(uri)
			.header("Content-Type", "application/json")
			.header("traceparent", "00-%s-%s-01".formatted(TRACE_ID, SPAN_ID))
			.header("tracestate", "acme=7")
			.POST(BodyPublishers.noBody())
			.build();
		return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
	}

	/** Wait for spans, and return them with that of the request first. */
	private static List<SpanData> takeSpans(ConfigurableApplicationContext node, int count) {
		List<SpanData> spans = await().until(() -> spans(node), (exported) -> exported.size() >= count);
		node.getBean(InMemorySpanExporter.class).reset();
		return spans.stream().sorted(Comparator.comparing((span) -> !span.getName().startsWith("http"))).toList();
	}

	private static List<SpanData> spans(ConfigurableApplicationContext node) {
		node.getBean(SdkTracerProvider.class).forceFlush().join(1, TimeUnit.MINUTES);
		return node.getBean(InMemorySpanExporter.class).getFinishedSpanItems();
	}

	@EnableAutoConfiguration(exclude = { TomcatReactiveWebServerAutoConfiguration.class,
			TomcatReactiveManagementContextAutoConfiguration.class })
	@Import(WebService.class)
	static class Worker {

		@Bean
		InMemorySpanExporter spanExporter() {
			return InMemorySpanExporter.create();
		}

	}

	@EnableAutoConfiguration(exclude = { OpenTelemetryTracingAutoConfiguration.class,
			MicrometerTracingAutoConfiguration.class, NoopTracerAutoConfiguration.class })
	static class Untraced {

	}

	@RpcService
	@RpcContract(name = "trace.Web")
	public static class WebService {

		public String traceId() {
			return MDC.get("traceId");
		}

		public String state() {
			return Span.current().getSpanContext().getTraceState().get("acme");
		}

		public Flux<String> traceIds() {
			return Flux.just(traceId());
		}

	}

}
