package io.rpcnet.test;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Adds {@link RpcTestAutoConfiguration} to the context of a test, and overrides the
 * properties that would need a network, files or a token issuer.
 */
record RpcTestContextCustomizer() implements ContextCustomizer {

	private static final Map<String, Object> OVERRIDES = Map.of("rpcnet.cluster.enabled", true, "rpcnet.dev.enabled",
			false, "rpcnet.client.discovery", "gossip", "rpcnet.client.ssl.enabled", true, "rpcnet.client.directors",
			"", "rpcnet.director.forward", "", "rpcnet.director.overflow", "");

	/** Properties with these prefixes are removed: an empty value counts as not set. */
	private static final List<String> REMOVED = List.of("rpcnet.client.token.", "rpcnet.cluster.snapshot.");

	@Override
	public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
		ConfigurableEnvironment environment = context.getEnvironment();
		Map<String, Object> overrides = new HashMap<>(OVERRIDES);
		names(environment).filter(RpcTestContextCustomizer::isRemoved).forEach((name) -> overrides.put(name, ""));
		environment.getPropertySources().addFirst(new MapPropertySource("rpcTest", overrides));
		new AnnotatedBeanDefinitionReader((BeanDefinitionRegistry) context).register(Imports.class);
	}

	private static Stream<String> names(ConfigurableEnvironment environment) {
		return environment.getPropertySources()
			.stream()
			.filter(EnumerablePropertySource.class::isInstance)
			.flatMap((source) -> Stream.of(((EnumerablePropertySource<?>) source).getPropertyNames()))
			// A variable, such as RPCNET_CLIENT_TOKEN_FILE
			.map((name) -> name.startsWith("RPCNET_") ? name.toLowerCase(Locale.ROOT).replace('_', '.') : name);
	}

	private static boolean isRemoved(String name) {
		return REMOVED.stream().anyMatch(name::startsWith)
				|| (name.startsWith("rpcnet.client.contracts") && name.contains(".token."));
	}

	/**
	 * Imports the auto-configuration together with those of the application, so that it
	 * comes before the ones that it replaces parts of.
	 */
	@ImportAutoConfiguration(RpcTestAutoConfiguration.class)
	static class Imports {

	}

	/**
	 * Customizes the contexts of tests with {@link AutoConfigureRpcTest}.
	 */
	static final class Factory implements ContextCustomizerFactory {

		@Override
		public @Nullable ContextCustomizer createContextCustomizer(Class<?> testClass,
				List<ContextConfigurationAttributes> attributes) {
			return TestContextAnnotationUtils.hasAnnotation(testClass, AutoConfigureRpcTest.class)
					? new RpcTestContextCustomizer() : null;
		}

	}

}
