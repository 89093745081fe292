package io.rpcnet.internal.http.adapter;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.coyote.Processor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.ui.ModelMap;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.context.request.WebRequestInterceptor;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.service.RpcServerInterceptor;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests calls on Spring MVC, whose request thread runs a blocking handler. The node
 * allows one such handler at a time.
 */
class ServletCallTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone().webServer();

	private static final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static ConfigurableApplicationContext node;

	private static ThreadsService service;

	@BeforeAll
	static void startNode() {
		node = nodes.start(Application.class, "--rpcnet.http.contracts=t.*", "--rpcnet.http.anonymous=t.*",
				"--rpcnet.server.handlers.max-threads=1", "--rpcnet.client.timeout=5m");
		service = node.getBean(ThreadsService.class);
	}

	@Test
	void requestThreadRunsTheHandler() {
		assertThat(send("thread").join().body()).startsWith("\"http-nio-");
	}

	@Test
	void requestThreadCountsTowardsMaxThreads() {
		CompletableFuture<HttpResponse<String>> held = hold();
		int before = node.getBean(Application.class).scheduled.get();
		CompletableFuture<HttpResponse<String>> queued = send("thread");
		// A call is open shortly before it is queued
		Awaitility.await().atMost(SOON).until(() -> node.getBean(Application.class).scheduled.get() > before);
		Awaitility.await().atMost(SOON).until(() -> node.getBean(RequestLimits.class).inFlight().requests() == 2);
		assertThat(queued).isNotDone();
		service.release.release();
		assertThat(held).succeedsWithin(SOON).extracting(HttpResponse::statusCode).isEqualTo(204);
		assertThat(queued).succeedsWithin(SOON).extracting(HttpResponse::body).asString().contains("http-nio-");
	}

	@Test
	void whenCallIsCutThenResponseDoesNotWaitForTheHandler() {
		CompletableFuture<HttpResponse<String>> held = hold();
		node.getBean(RequestLimits.class)
			.inFlight()
			.cutRequests(new RpcException(RpcStatus.DEADLINE_EXCEEDED, "Too late"));
		assertThat(held).succeedsWithin(SOON).extracting(HttpResponse::statusCode).isEqualTo(504);
		// The client's next request must not queue behind the handler on that connection
		assertThat(send("unknown")).succeedsWithin(SOON).extracting(HttpResponse::statusCode).isEqualTo(404);
		service.release.release();
		assertThat(send("thread")).succeedsWithin(SOON).extracting(HttpResponse::statusCode).isEqualTo(200);
	}

	@Test
	@Tag("slow")
	void streamWhoseFirstItemRacesWithTheEndOfTheDispatchIsNotCut() {
		assertThatStreamsComplete(20_000);
	}

	@Test
	@Tag("slow")
	void requestThatRacesWithTheTimeoutCheckOfTomcatGetsItsResponse() {
		TomcatWebServer server = (TomcatWebServer) ((WebServerApplicationContext) node).getWebServer();
		Set<?> waiting = (Set<?>) new DirectFieldAccessor(server.getTomcat().getConnector().getProtocolHandler())
			.getPropertyValue("waitingProcessors");
		AtomicBoolean running = new AtomicBoolean(true);
		// Tomcat runs this check only once per second, which makes the race rare
		CompletableFuture<Void> checks = CompletableFuture.runAsync(() -> {
			while (running.get()) {
				waiting.forEach((processor) -> ((Processor) processor).timeoutAsync(System.currentTimeMillis()));
			}
		});
		try {
			assertThatStreamsComplete(5_000);
		}
		finally {
			running.set(false);
		}
		assertThat(checks).succeedsWithin(SOON);
	}

	@Test
	void wildcardContentTypeIs415() {
		assertThat(send("thread", "*/*").join().statusCode()).isEqualTo(415);
	}

	@Test
	void handlerInterceptorsOfTheApplicationApplyOnce() {
		assertThat(send("thread").join().headers().allValues("Intercepted")).containsExactly("yes");
	}

	@Test
	void openInViewDoesNotApplyButOtherWebRequestInterceptorsDo() {
		send("thread").join();
		assertThat(RecordingInterceptor.applied).containsExactly(RecordingInterceptor.class);
	}

	private static void assertThatStreamsComplete(int count) {
		Flux<HttpResponse<String>> responses = Flux.range(0, count).flatMap((i) -> Mono.fromFuture(send("items")), 16);
		assertThat(responses.map(HttpResponse::body)
			.filter((body) -> !body.contains("event: complete"))
			.collectList()
			.block()).isEmpty();
	}

	private static CompletableFuture<HttpResponse<String>> hold() {
		CompletableFuture<HttpResponse<String>> held = send("hold");
		Awaitility.await().atMost(SOON).until(service.release::hasQueuedThreads);
		return held;
	}

	private static CompletableFuture<HttpResponse<String>> send(String method) {
		return send(method, "application/json");
	}

	private static CompletableFuture<HttpResponse<String>> send(String method, String contentType) {
		URI uri = URI.create("http://127.0.0.1:%s/rpc/t.Threads/v1/%s"
			.formatted(node.getEnvironment().getProperty("local.server.port"), method));
		return client.sendAsync(HttpRequest.newBuilder(uri)
			.timeout(SOON)
			.header("Content-Type", contentType)
			.POST(HttpRequest.BodyPublishers.ofString("{}"))
			.build(), HttpResponse.BodyHandlers.ofString());
	}

	@RpcContract(name = "t.Threads")
	interface Threads {

		String thread();

		void hold();

		Flux<Long> items();

	}

	@RpcService
	static class ThreadsService implements Threads {

		private final Semaphore release = new Semaphore(0);

		@Override
		public String thread() {
			return Thread.currentThread().getName();
		}

		@Override
		public Flux<Long> items() {
			return Flux.concat(Mono.delay(Duration.ZERO), Mono.delay(Duration.ofMillis(5)));
		}

		@Override
		public void hold() {
			this.release.acquireUninterruptibly();
		}

	}

	static class RecordingInterceptor implements WebRequestInterceptor {

		private static final Set<Class<?>> applied = ConcurrentHashMap.newKeySet();

		@Override
		public void preHandle(WebRequest request) {
			applied.add(getClass());
		}

		@Override
		public void postHandle(WebRequest request, ModelMap model) {
		}

		@Override
		public void afterCompletion(WebRequest request, Exception ex) {
		}

	}

	/** Stands in for the class of Spring ORM, which the gateway recognizes by name. */
	static class OpenEntityManagerInViewInterceptor extends RecordingInterceptor {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(ThreadsService.class)
	static class Application implements WebMvcConfigurer, HandlerInterceptor {

		/** The calls of {@code thread} that the handler pool has received. */
		private final AtomicInteger scheduled = new AtomicInteger();

		@Bean
		RpcServerInterceptor countScheduledCalls() {
			return (call, chain) -> call.route().endsWith(".thread")
					? chain.proceed().mergeWith(Mono.fromRunnable(this.scheduled::incrementAndGet)) : chain.proceed();
		}

		@Override
		public void addInterceptors(InterceptorRegistry registry) {
			registry.addInterceptor(this).addPathPatterns("/rpc/**");
			registry.addWebRequestInterceptor(new RecordingInterceptor());
			registry.addWebRequestInterceptor(new OpenEntityManagerInViewInterceptor());
		}

		@Override
		public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
			response.addHeader("Intercepted", "yes");
			return true;
		}

	}

}
