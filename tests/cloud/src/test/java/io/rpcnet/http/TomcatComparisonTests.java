package io.rpcnet.http;

import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;

import jakarta.servlet.Filter;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares calls with a controller on Tomcat.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TomcatComparisonTests extends AbstractControllerComparisonTests {

	@Override
	SpringApplicationBuilder application() {
		return WebNode.application(WebApplicationType.SERVLET, ServletSetups.class);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			none, now, 200, 0
			none, fail, 404, 0
			none, later, 200, 0
			none, failLater, 404, 0
			none, stream, 200, 0
			audit, now, 200, 1
			audit, fail, 404, 1
			caching, now, 200, 1
			caching, fail, 404, 1
			flushing, fail, 404, 0

			interceptor, now, 200, 1
			interceptor, fail, 404, 1
			interceptor, later, 200, 1
			interceptor, stream, 200, 1
			guard, fail, 402, 0
			guard, now, 200, 0
			anonymous, now, 401, 0
			anonymous, later, 401, 0
			one factor, now, 401, 0
			one factor, later, 401, 0
			""")
	void callIsTreatedLikeAController(String setup, String method, int status, int reports) throws Exception {
		assertAlike(setup, method, status, reports);
	}

	@Test
	void handlerSeesTheThreadLocalsOfItsRequest() {
		assertThat(post("none", "like.Counter/v1/now").body()).contains("acme logged de ada acme");
	}

	@ParameterizedTest
	@ValueSource(strings = { "later", "stream" })
	void filterThatCollectsTheResponseLosesNoLateResult(String method) {
		assertThat(post("caching", "like.Counter/v1/" + method).body()).contains("[\"tea\"]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "later", "stream" })
	void interceptorCannotRejectACallThatHasRun(String method) {
		assertThat(post("last permit", "like.Counter/v1/" + method).body()).contains("[\"tea\"]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "caching" })
	void responseToAMissedDeadlineDoesNotWaitForTheHandler(String setup) {
		seen.clear();
		try {
			assertThat(post(setup, "like.Counter/v1/hold", "Rpcnet-Timeout", "300").statusCode()).isEqualTo(504);
		}
		finally {
			if (Counter.permits.hasQueuedThreads()) {
				Counter.permits.release();
				// The filter's report must not reach another test
				Awaitility.await().atMost(WebNode.SOON).until(() -> setup.equals("none") || !seen.isEmpty());
			}
		}
	}

	@Test
	void interruptFlagOfAHandlerDoesNotDropItsResponse() {
		assertThat(post("none", "like.Counter/v1/interrupted").body()).hasSize(150_004);
	}

	@Test
	void chunkedBodyThatAFilterHasConsumedIsNoCallWithoutArguments() {
		assertThat(this.node
			.send(this.node.call("like.Counter/v1/now", "", "Setup", "consuming")
				.POST(BodyPublishers
					.ofInputStream(() -> new ByteArrayInputStream(BODY.getBytes(StandardCharsets.UTF_8)))))
			.statusCode()).isEqualTo(400);
	}

	@ParameterizedTest
	@ValueSource(strings = { "now", "later", "stream" })
	void mockMvcCallsWithoutAsyncDispatch(String method) {
		MockMvcTester mvc = MockMvcTester.from((WebApplicationContext) this.context,
				(builder) -> builder.addFilters(this.context.getBean("springSecurityFilterChain", Filter.class))
					.build());
		assertThat(
				mvc.post().uri("/api/like.Counter/v1/" + method).contentType(MediaType.APPLICATION_JSON).content(BODY))
			.hasStatusOk()
			.bodyText()
			.contains("[\"tea\"");
	}

	// Last, because it changes how the node waits
	@Test
	@Order(Integer.MAX_VALUE)
	@ExtendWith(OutputCaptureExtension.class)
	void whenAFilterCommitsTheResponseEarlyThenResultArrivesAndLaterCallsWaitOnTheirThread(CapturedOutput output) {
		// A call that ends within its first dispatch is not affected
		Awaitility.await().atMost(WebNode.SOON).until(() -> {
			assertThat(post("flushing", "like.Counter/v1/later").body()).isEqualTo("[\"tea\"]");
			return output.getAll().contains("A servlet filter has sent a response before its call had ended");
		});
		assertThat(post("flushing", "like.Counter/v1/later").headers().firstValue("Content-Type"))
			.hasValue("application/json");
	}

}
