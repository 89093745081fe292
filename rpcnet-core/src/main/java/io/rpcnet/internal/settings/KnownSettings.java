package io.rpcnet.internal.settings;

import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.springframework.core.io.Resource;
import org.springframework.core.io.UrlResource;

import io.rpcnet.cluster.NodeProperties;

/**
 * The properties that this library has, from the metadata that the build generates for
 * the completion of keys in editors. Omits {@link RemovedProperties}.
 *
 * @param metadata the content of the file; empty where it is missing, as in a native
 * image
 */
record KnownSettings(String metadata) {

	private static final String METADATA = "META-INF/spring-configuration-metadata.json";

	private static final String PROPERTIES = "\"properties\":";

	private static final String NAME = "\"name\": \"";

	private static final String REMOVED = "\"level\": \"error\"";

	private static final Pattern NAMES = Pattern.compile(NAME + "(rpcnet\\.[^\"]+)");

	private static final Pattern CONTAINER_OF_RECORDS = Pattern.compile(
			"\"name\": \"(rpcnet\\.[^\"]+)\",\\s+\"type\": \"java.util.(?:Map<java.lang.String,|List<)(io\\.rpcnet\\.[^\">]+)>\"");

	static KnownSettings read() {
		// Several libraries have a file of this name: take the one in the API's jar
		String path = NodeProperties.class.getName().replace('.', '/') + ".class";
		URL anchor = NodeProperties.class.getClassLoader().getResource(path);
		try {
			Resource metadata = (anchor != null) ? new UrlResource(anchor.toString().replace(path, METADATA)) : null;
			return new KnownSettings(
					(metadata != null && metadata.exists()) ? metadata.getContentAsString(StandardCharsets.UTF_8) : "");
		}
		catch (IOException ex) {
			// The names only help to find typing errors: without them, startup continues
			return new KnownSettings("");
		}
	}

	/** Return whether a property has exactly this name. */
	boolean lists(String name) {
		return exists(this.metadata.indexOf(NAME + name + '"', this.metadata.indexOf(PROPERTIES)));
	}

	/**
	 * Return the names below {@code rpcnet}.
	 */
	List<String> names() {
		// A JSON parser would take longer than the rest of startup
		return NAMES.matcher(this.metadata)
			.region(Math.max(0, this.metadata.indexOf(PROPERTIES)), this.metadata.length())
			.results()
			.filter((found) -> exists(found.start()))
			.map((found) -> found.group(1))
			.distinct()
			.toList();
	}

	/** Return whether there is an entry at an index, and its property is not removed. */
	private boolean exists(int entry) {
		if (entry < 0) {
			return false;
		}
		int next = this.metadata.indexOf(NAME, entry + 1);
		return !this.metadata.substring(entry, (next < 0) ? this.metadata.length() : next).contains(REMOVED);
	}

	/**
	 * Return the properties that are lists or maps of records: the class name of the
	 * record by the name of the property.
	 */
	Map<String, String> containersOfRecords() {
		return CONTAINER_OF_RECORDS.matcher(this.metadata)
			.results()
			.filter((found) -> exists(found.start()))
			.collect(Collectors.toMap((found) -> found.group(1), (found) -> found.group(2)));
	}

}
