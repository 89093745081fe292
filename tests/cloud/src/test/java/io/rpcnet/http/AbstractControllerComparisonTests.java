package io.rpcnet.http;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application's web setup treats a call like the request to a controller.
 * The {@code Setup} header selects what its filters and interceptors do, and they report
 * what they have seen.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractControllerComparisonTests {

	static final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

	static final String BODY = "{\"text\":\"tea\"}";

	ConfigurableApplicationContext context;

	WebNode node;

	abstract SpringApplicationBuilder application();

	@BeforeAll
	void start() {
		this.context = application().sources(Counter.class)
			.properties("rpcnet.http.contracts=like.*", "rpcnet.http.path=/api", "rpcnet.server.ssl.enabled=false",
					"rpcnet.cluster.enabled=false", "spring.mvc.apiversion.use.header=Api-Version",
					"spring.webflux.apiversion.use.header=Api-Version")
			.run();
		this.node = WebNode.of(this.context, "/api");
	}

	@AfterAll
	void stop() {
		this.context.close();
	}

	/**
	 * Send the same request both ways, and compare the responses and the reports.
	 * @param reports how many reports to expect
	 */
	void assertAlike(String setup, String method, int status, int reports) throws InterruptedException {
		List<String> ofController = outcome(setup, "counter/" + method, reports, "Api-Version", "1");
		assertThat(ofController.get(0)).isEqualTo(String.valueOf(status));
		assertThat(outcome(setup, "like.Counter/v1/" + method, reports, "Api-Client", "none")).isEqualTo(ofController);
	}

	private List<String> outcome(String setup, String path, int reports, String... header) throws InterruptedException {
		seen.clear();
		HttpResponse<String> response = post(setup, path, header);
		List<String> outcome = new ArrayList<>(List.of(String.valueOf(response.statusCode()), values(response.body())));
		for (int i = 0; i < reports; i++) {
			outcome.add(Objects.requireNonNull(seen.poll(WebNode.SOON.toSeconds(), TimeUnit.SECONDS)));
		}
		if (path.endsWith("/later")) {
			// On a busy machine, the result may arrive within the first dispatch
			outcome.replaceAll((report) -> report.replace("REQUEST", "ASYNC"));
		}
		return outcome;
	}

	HttpResponse<String> post(String setup, String path, String... header) {
		HttpRequest.Builder request = this.node.call(path, BODY, header)
			.headers("Setup", setup, "Accept-Language", "de", "X-Tenant", "acme");
		return this.node.send(request.headers(credentials(setup)));
	}

	String[] credentials(String setup) {
		return Users.password();
	}

	/**
	 * Return the service's values in a body, without the framing of events or problems.
	 */
	static String values(String body) {
		return Pattern.compile("tea[^\\]\\}\\n]*?(?=]|\",\"req|$)")
			.matcher(body)
			.results()
			.map(MatchResult::group)
			.toList()
			.toString();
	}

	@Test
	void ruleThatOnlyTheFilterChainCanSatisfyApplies() {
		assertThat(this.node.post("like.Counter/v1/refund", "{}", credentials("none")).statusCode()).isEqualTo(403);
	}

	@Test
	void controllersAndRoutesUnderTheBasePathAreNotHidden() {
		assertThat(post("none", "counter/v1/like", "Api-Version", "1").body()).isEqualTo("controller");
		assertThat(post("none", "route", "Api-Version", "1").body()).isEqualTo("route");
		assertThat(post("none", "like.Other/v1/now").body()).contains("does not exist");
	}

}
