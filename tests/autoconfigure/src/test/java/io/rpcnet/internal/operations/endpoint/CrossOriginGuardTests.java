package io.rpcnet.internal.operations.endpoint;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpHeaders;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.web.cors.CorsConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CrossOriginGuard}.
 */
class CrossOriginGuardTests {

	private static final String ADDRESS = "http://node:9090/actuator/rpcnet/drain";

	private static MockServerHttpRequest request(String address, String origin, String site) {
		MockServerHttpRequest.BodyBuilder request = MockServerHttpRequest.post(address)
			.header(HttpHeaders.HOST, address.split("/")[2]);
		if (origin != null) {
			request.header(HttpHeaders.ORIGIN, origin);
		}
		if (site != null) {
			request.header("Sec-Fetch-Site", site);
		}
		return request.build();
	}

	@ParameterizedTest
	@CsvSource({ ",,true", ",same-origin,true", ",none,true", ",same-site,false", ",cross-site,false", ",other,false",
			"http://node:9090,,true", "http://other:9090,same-origin,true", "http://node:9090,cross-site,false",
			"http://other:9090,,false", "null,,false", "'',,false", "http://[,,false" })
	void browserSaysWhereAPageIsFromElseItsOriginDoes(String origin, String site, boolean allowed) {
		assertThat(new CrossOriginGuard(null).rejection(request(ADDRESS, origin, site)) == null).isEqualTo(allowed);
	}

	@ParameterizedTest
	@CsvSource({ "http://node:9090,http://node:9090,true", "http://node:9090,http://node:8080,false",
			"http://node:9090,https://node:9090,false", "http://node:9090,http://node,false",
			"http://node,http://node,true", "http://node:80,http://node,true", "http://node,http://node:80,true",
			"https://node,https://node:443,true", "https://node,http://node:443,false",
			"http://Node:9090,http://node:9090,true", "http://my_node:9090,http://my_node:9090,true",
			"http://my_node:9090,http://other_node:9090,false", "http://[::1]:9090,http://[::1]:9090,true",
			"http://node:9090,http://node.example.com:9090,false" })
	void originIsComparedWithTheAddressOfTheRequest(String address, String origin, boolean same) {
		assertThat(
				new CrossOriginGuard(null).rejection(request(address + "/actuator/rpcnet/drain", origin, null)) == null)
			.isEqualTo(same);
	}

	@ParameterizedTest
	@CsvSource({ "http://page.example.com:9090,false", "http://127.0.0.1:9090,true", "http://[::1]:9090,true",
			"http://localhost:9090,true", "https://ops.example.com,true" })
	void dnsRebindingIsRejected(String page, boolean allowed) {
		CorsConfiguration cors = new CorsConfiguration();
		cors.setAllowedOrigins(List.of("https://ops.example.com"));
		for (String site : new String[] { "same-origin", null }) {
			String rejection = new CrossOriginGuard(cors)
				.rejection(request(page + "/actuator/rpcnet/drain", page, site));
			assertThat(rejection == null).isEqualTo(allowed);
		}
	}

	@Test
	void pagesThatMayUseActuatorMayPost() {
		CorsConfiguration cors = new CorsConfiguration();
		cors.setAllowedOrigins(List.of("https://ops.example.com"));
		CrossOriginGuard guard = new CrossOriginGuard(cors);
		assertThat(guard.rejection(request(ADDRESS, "https://ops.example.com", "cross-site"))).as("GET alone")
			.isNotNull();
		cors.setAllowedMethods(List.of("GET", "POST"));
		assertThat(guard.rejection(request(ADDRESS, "https://ops.example.com", "cross-site"))).isNull();
		assertThat(guard.rejection(request(ADDRESS, "https://page.example.com", "cross-site")))
			.contains("'https://page.example.com'", "management.endpoints.web.cors.allowed-origins");
	}

	@Test
	void consoleOfCloudFoundryMayPostWithAToken() {
		String address = "https://shop.example.com/cloudfoundryapplication/rpcnet/drain";
		CrossOriginGuard guard = new CrossOriginGuard(null);
		assertThat(guard.rejection(request(address, "https://apps.example.com", "same-site"))).isNotNull();
		assertThat(guard.rejection(MockServerHttpRequest.post(address)
			.header(HttpHeaders.ORIGIN, "https://apps.example.com")
			.header(HttpHeaders.AUTHORIZATION, "bearer token")
			.build())).isNull();
	}

}
