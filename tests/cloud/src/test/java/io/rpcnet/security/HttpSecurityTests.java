package io.rpcnet.security;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that this starter does not change how Spring Boot secures an application's HTTP
 * endpoints.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class HttpSecurityTests {

	private static final String PASSWORD = "Using generated security password: ";

	@ParameterizedTest
	@ValueSource(classes = { Bare.class, Guarded.class })
	void defaultUserIsMadeAndAsked(Class<?> type, CapturedOutput output) throws Exception {
		// Boot makes no user beside the library for tokens, which other tests here need
		ClassLoader withoutTokens = new FilteredClassLoader(OpaqueTokenIntrospector.class);
		try (ConfigurableApplicationContext application = new SpringApplicationBuilder(type)
			.resourceLoader(new DefaultResourceLoader(withoutTokens))
			.run("--server.port=0", "--server.address=127.0.0.1", "--rpcnet.server.port=0",
					"--rpcnet.server.address=127.0.0.1", "--rpcnet.server.ssl.enabled=false",
					"--rpcnet.cluster.enabled=false", "--rpcnet.security.identities.[*]=work")) {
			String password = output.getOut()
				.lines()
				.filter((line) -> line.contains(PASSWORD))
				.map((line) -> line.substring(line.indexOf(PASSWORD) + PASSWORD.length()))
				.findFirst()
				.orElseThrow();
			assertThat(status(application, "user:wrong")).isEqualTo(401);
			assertThat(status(application, "user:" + password)).isEqualTo(200);
		}
	}

	private static int status(ConfigurableApplicationContext application, String credentials) throws Exception {
		URI uri = URI.create("http://127.0.0.1:%s/actuator/health"
			.formatted(application.getEnvironment().getProperty("local.server.port")));
		String basic = Base64.getEncoder().encodeToString(credentials.getBytes());
		HttpRequest request = HttpRequest.newBuilder(uri).header("Authorization", "Basic " + basic).build();
		return HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode();
	}

	@EnableAutoConfiguration
	static class Bare {

	}

	@EnableAutoConfiguration
	@Import(WorkService.class)
	static class Guarded {

	}

	@RpcContract(name = "starter.Work")
	interface Work {

		@RequiresPermission("work")
		int work();

	}

	@RpcService
	static class WorkService implements Work {

		@Override
		public int work() {
			return 1;
		}

	}

}
