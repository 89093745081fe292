package io.rpcnet.cloud;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import de.codecentric.boot.admin.server.cloud.discovery.DefaultServiceInstanceConverter;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

import io.rpcnet.cluster.NodeDescription;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for HTTP calls by Spring Cloud to members of the cluster.
 */
class MembersAsServicesTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final List<ConfigurableApplicationContext> running = new ArrayList<>();

	@AfterEach
	void stop() {
		this.running.forEach(ConfigurableApplicationContext::close);
	}

	private ConfigurableApplicationContext start(Class<?> application, String name, String label) {
		return start(new SpringApplicationBuilder(application), name, label);
	}

	private ConfigurableApplicationContext start(SpringApplicationBuilder application, String name, String label,
			String... more) {
		String seeds = this.running.isEmpty() ? ""
				: "127.0.0.1:" + this.running.get(0).getEnvironment().getProperty("local.rpcnet.cluster.port");
		List<String> arguments = new ArrayList<>(List.of(more));
		arguments.addAll(List.of("--spring.application.name=" + name, "--rpcnet.node.label=" + label, "--server.port=0",
				"--server.address=127.0.0.1", "--rpcnet.cluster.enabled=true", "--rpcnet.cluster.ssl.enabled=false",
				"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.cluster.port=0", "--rpcnet.cluster.seeds=" + seeds,
				"--rpcnet.node.zone=west", "--rpcnet.node.tags.gpu=true",
				"--management.endpoint.health.show-details=always", "--spring.cloud.loadbalancer.cache.ttl=1h"));
		ConfigurableApplicationContext node = application.run(arguments.toArray(String[]::new));
		this.running.add(node);
		return node;
	}

	@Test
	@Tag("slow")
	void loadBalancerFollowsMembers() {
		RestClient client = start(Caller.class, "caller", "caller").getBean(RestClient.class);
		RestClient other = start(withoutCaffeine(), "caller", "other").getBean(RestClient.class);
		ConfigurableApplicationContext first = start(Worker.class, "worker-app", "first");
		awaitAnswers(client, "first");
		awaitAnswers(other, "first");
		start(Worker.class, "worker-app", "second");
		awaitAnswers(client, "first", "second");
		awaitAnswers(other, "first", "second");
		// It leaves the cluster before its web server stops
		first.close();
		this.running.remove(first);
		for (int i = 0; i < 20; i++) {
			assertThat(who(client)).isEqualTo("second");
			assertThat(who(other)).isEqualTo("second");
		}
	}

	// LoadBalancer uses another cache without Caffeine
	private static SpringApplicationBuilder withoutCaffeine() {
		ClassLoader filtered = new FilteredClassLoader("com.github.benmanes.caffeine");
		return new SpringApplicationBuilder(Caller.class).resourceLoader(new DefaultResourceLoader(filtered));
	}

	private static void awaitAnswers(RestClient client, String... labels) {
		Set<String> seen = new HashSet<>();
		Awaitility.await().atMost(MINUTE).ignoreExceptions().until(() -> {
			seen.add(who(client));
			return seen.containsAll(List.of(labels));
		});
	}

	private static String who(RestClient client) {
		return client.get().uri("http://worker-app/who").retrieve().body(String.class);
	}

	@Test
	void instanceSaysWhatTheMemberSays() {
		ConfigurableApplicationContext caller = start(Caller.class, "caller", "caller");
		ConfigurableApplicationContext worker = start(Worker.class, "worker-app", "first");
		worker.getBean(NodeDescription.class).changeEntries(Map.of("management.port", "9090"));
		DiscoveryClient discovery = caller.getBean(DiscoveryClient.class);
		Awaitility.await()
			.atMost(MINUTE)
			.until(() -> discovery.getInstances("worker-app")
				.stream()
				.anyMatch((found) -> found.getMetadata().containsKey("management.port")));
		ServiceInstance found = discovery.getInstances("worker-app").get(0);
		assertThat(found.getUri())
			.hasToString("http://127.0.0.1:" + worker.getEnvironment().getProperty("local.server.port"));
		assertThat(found.getMetadata()).containsEntry("label", "first")
			.containsEntry("role", "peer")
			.containsEntry("zone", "west")
			.containsEntry("tags.gpu", "true");
		assertThat(discovery.getServices()).contains("caller", "worker-app");
		assertThat(caller.getBean(ReactiveDiscoveryClient.class).getServices().collectList().block(MINUTE))
			.contains("worker-app");
		assertThat(worker.getBean(Registration.class).getUri()).isEqualTo(found.getUri());
	}

	@ParameterizedTest
	@ValueSource(strings = { "--management.server.port=0",
			"--management.server.port=0 --management.server.base-path=/own",
			"--management.server.port=0 --management.endpoints.web.base-path=/",
			"--server.servlet.context-path=/shop --spring.mvc.servlet.path=/api",
			"--management.endpoints.web.base-path=/manage --management.endpoints.web.path-mapping.health=alive" })
	@Tag("slow")
	void springBootAdminFindsActuatorWhereverItIs(String settings) {
		ConfigurableApplicationContext node = start(new SpringApplicationBuilder(Worker.class), "worker-app", "first",
				settings.split(" "));
		ServiceInstance found = node.getBean(DiscoveryClient.class).getInstances("worker-app").get(0);
		String health = new DefaultServiceInstanceConverter().convert(found).getHealthUrl();
		assertThat(RestClient.create(health).get().retrieve().body(String.class)).contains("\"status\":\"UP\"");
	}

	@Test
	@Tag("slow")
	void applicationIsHealthy() {
		ConfigurableApplicationContext node = start(Worker.class, "worker-app", "first");
		String health = RestClient.create("http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port"))
			.get()
			.uri("/actuator/health")
			.retrieve()
			.body(String.class);
		assertThat(health).startsWith("{\"components\"")
			.contains("\"discoveryComposite\"")
			.contains("\"status\":\"UP\"");
		assertThat(health).doesNotContain("UNKNOWN").doesNotContain("DOWN");
	}

	@EnableAutoConfiguration
	static class Caller {

		@Bean
		@LoadBalanced
		RestClient.Builder balanced() {
			return RestClient.builder();
		}

		@Bean
		RestClient client(RestClient.Builder balanced) {
			return balanced.build();
		}

	}

	@EnableAutoConfiguration
	@Import(WhoController.class)
	static class Worker {

		@Bean
		SecurityFilterChain open(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().permitAll()).build();
		}

	}

	@RestController
	static class WhoController {

		private final String label;

		WhoController(Environment environment) {
			this.label = environment.getRequiredProperty("rpcnet.node.label");
		}

		@GetMapping("/who")
		String who() {
			return this.label;
		}

	}

}
