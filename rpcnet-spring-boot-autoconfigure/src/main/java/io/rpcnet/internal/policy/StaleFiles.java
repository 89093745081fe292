package io.rpcnet.internal.policy;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.Environment;
import org.springframework.core.io.Resource;

import io.rpcnet.internal.settings.WrittenProperties;

/**
 * Finds properties that still apply although their file has lost them. Spring Cloud
 * replaces property sources but never removes one, so it keeps that of an emptied or
 * deleted file, and that of a removed YAML document. Adding a second document renames the
 * source of the first, so the old source also stays, behind the new ones.
 */
final class StaleFiles {

	/** The hash of each source's file when the source was first seen. */
	private Map<@Nullable Object, Integer> hashes = new IdentityHashMap<>();

	/**
	 * Return the files that have changed although a property of RpcNet from their
	 * previous content still applies.
	 */
	Set<Resource> find(Environment environment) {
		Map<@Nullable Object, Integer> current = new IdentityHashMap<>();
		Set<Resource> stale = new LinkedHashSet<>();
		Set<ConfigurationPropertyName> defined = new HashSet<>();
		WrittenProperties.sources(environment).forEach((source) -> {
			// Earlier sources take precedence
			boolean applies = defined.addAll(names(source).toList());
			file(source).ifPresent((file) -> {
				int hash = hash(file);
				int loaded = this.hashes.getOrDefault(source.getUnderlyingSource(), hash);
				current.put(source.getUnderlyingSource(), loaded);
				if (applies && loaded != hash) {
					stale.add(file);
				}
			});
		});
		this.hashes = current;
		return stale;
	}

	private static Stream<ConfigurationPropertyName> names(IterableConfigurationPropertySource source) {
		return source.stream().filter(ConfigurationPropertyName.of("rpcnet")::isAncestorOf);
	}

	private static Optional<Resource> file(IterableConfigurationPropertySource source) {
		return names(source).findFirst()
			.map((name) -> Origin.from(source.getConfigurationProperty(name)))
			.map((origin) -> (origin instanceof PropertySourceOrigin wrapper) ? wrapper.getOrigin() : origin)
			.map((origin) -> (origin instanceof TextResourceOrigin text) ? text.getResource() : null)
			.filter(Resource::isFile);
	}

	private static int hash(Resource file) {
		try {
			return Arrays.hashCode(file.getContentAsByteArray());
		}
		catch (IOException ex) {
			return 0;
		}
	}

}
