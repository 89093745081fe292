package io.rpcnet.internal.page;

import java.util.Map;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import io.rpcnet.internal.settings.DevelopmentMode;

/**
 * Allows access to the web UI in development mode, unless the application configures the
 * access. The application still decides whether the endpoint is exposed.
 */
final class PageAccessPostProcessor implements EnvironmentPostProcessor {

	private static final String DEFAULT_ACCESS = "management.endpoints.access.default";

	// Has no order, so that it runs after the application's files have been read
	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (DevelopmentMode.isEnabled(environment) && !environment.containsProperty(DEFAULT_ACCESS)) {
			environment.getPropertySources()
				.addLast(new MapPropertySource("rpcnetDevelopmentPage",
						Map.of("management.endpoint.rpcnetui.access", "unrestricted")));
		}
	}

}
