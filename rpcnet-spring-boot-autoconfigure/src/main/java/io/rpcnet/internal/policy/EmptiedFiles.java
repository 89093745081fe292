package io.rpcnet.internal.policy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.Environment;
import org.springframework.core.io.Resource;

import io.rpcnet.internal.settings.WrittenProperties;

/**
 * Finds configuration files that were emptied or deleted. Spring Boot creates no property
 * source for such a file, so a refresh silently keeps its old one.
 */
final class EmptiedFiles {

	private EmptiedFiles() {
	}

	/** Return the files from which properties of RpcNet still apply. */
	static List<Resource> in(Environment environment) {
		return WrittenProperties.sources(environment)
			.flatMap((source) -> source.stream()
				.filter(ConfigurationPropertyName.of("rpcnet")::isAncestorOf)
				.limit(1)
				.flatMap((name) -> file(Origin.from(source.getConfigurationProperty(name)))))
			.filter(EmptiedFiles::isEmpty)
			.toList();
	}

	private static Stream<Resource> file(@Nullable Origin origin) {
		Origin text = (origin instanceof PropertySourceOrigin wrapper) ? wrapper.getOrigin() : origin;
		return (text instanceof TextResourceOrigin found) ? Stream.ofNullable(found.getResource()) : Stream.empty();
	}

	private static boolean isEmpty(Resource file) {
		try {
			return file.getContentAsString(StandardCharsets.UTF_8)
				.lines()
				.allMatch((line) -> line.matches("\\uFEFF?\\s*([#!].*|---)?"));
		}
		catch (IOException | RuntimeException ex) {
			return !file.exists();
		}
	}

}
