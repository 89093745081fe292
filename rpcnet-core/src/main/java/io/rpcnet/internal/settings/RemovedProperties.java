package io.rpcnet.internal.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The properties that have been removed, and that an application may still set. To remove
 * a property, give it a {@code deprecation} with the {@code error} level and a
 * {@code reason} in the {@value #METADATA} file of {@code rpcnet-api}. In its name,
 * {@code *} stands for the key of a map or the index of a list.
 * <p>
 * The first query reads the metadata, so ask only about a property that is unknown.
 */
public final class RemovedProperties {

	private static final String METADATA = "META-INF/additional-spring-configuration-metadata.json";

	private static final Supplier<List<Removal>> removals = SingletonSupplier.of(RemovedProperties::read);

	private RemovedProperties() {
	}

	/** Return whether a key, in any relaxed form, belongs to a removed property. */
	public static boolean contain(String key) {
		return reason(key) != null;
	}

	/** Return why the property of a key has been removed, or null if it has not. */
	static @Nullable String reason(String key) {
		String path = RelaxedName.path(key);
		return removals.get()
			.stream()
			.filter((removal) -> removal.paths().matcher(path).matches())
			.map(Removal::reason)
			.findFirst()
			.orElse(null);
	}

	private static List<Removal> read() {
		List<Removal> found = new ArrayList<>();
		try {
			for (Resource file : new PathMatchingResourcePatternResolver(RemovedProperties.class.getClassLoader())
				.getResources("classpath*:" + METADATA)) {
				String metadata = file.getContentAsString(StandardCharsets.UTF_8);
				// Other libraries have a file of the same name
				if (metadata.contains("\"rpcnet.") && metadata.contains("\"deprecation\"")) {
					JsonMapper.shared()
						.readTree(metadata)
						.path("properties")
						.valueStream()
						.filter((property) -> property.at("/deprecation/level").asString("").equals("error"))
						.forEach((property) -> found.add(Removal.of(property)));
				}
			}
			return found;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private record Removal(Pattern paths, String reason) {

		// In an environment variable, a dash may have become an underscore, and so a dot
		static Removal of(JsonNode property) {
			String name = property.path("name").asString().replace(".", "\\.").replace("-", "\\.?");
			return new Removal(Pattern.compile(name.replace("*", "[^.]*") + "(\\..*)?"),
					property.at("/deprecation/reason").asString(""));
		}

	}

	/**
	 * Keeps the metadata in native images.
	 */
	public static final class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources().registerPattern(METADATA);
		}

	}

}
