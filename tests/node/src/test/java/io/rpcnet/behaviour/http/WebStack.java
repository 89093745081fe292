package io.rpcnet.behaviour.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.ReactorResourceFactory;

/**
 * The web stacks on which a node can offer its contracts.
 */
enum WebStack {

	/** Spring MVC on Tomcat. */
	MVC("--spring.main.web-application-type=servlet"),

	/** Spring WebFlux on Reactor Netty. */
	WEBFLUX("--spring.main.web-application-type=reactive",
			"--spring.autoconfigure.exclude=" + TomcatReactiveWebServerAutoConfiguration.class.getName(),
			"--spring.main.sources=" + SeparateEventLoops.class.getName());

	private final List<String> selection;

	WebStack(String... selection) {
		this.selection = List.of(selection);
	}

	/**
	 * Return the command-line arguments of a node that offers all contracts of these
	 * tests. Only {@code Vault} needs authentication.
	 */
	List<String> arguments() {
		List<String> arguments = new ArrayList<>(this.selection);
		arguments.addAll(List.of("--server.address=127.0.0.1", "--server.port=0", "--rpcnet.http.contracts=behaviour.*",
				"--rpcnet.http.anonymous=behaviour.Jobs,behaviour.Reports,behaviour.Neighbour,"
						+ "behaviour.Shop,behaviour.Stock,behaviour.Feed,behaviour.Prices",
				"--rpcnet.http.heartbeat-interval=500ms"));
		return arguments;
	}

	/**
	 * By default, a node that shuts down stops the event loops of all nodes in the JVM.
	 */
	static class SeparateEventLoops {

		@Bean
		ReactorResourceFactory reactorResourceFactory() {
			ReactorResourceFactory resources = new ReactorResourceFactory();
			resources.setUseGlobalResources(false);
			resources.setShutdownQuietPeriod(Duration.ZERO);
			return resources;
		}

	}

}
