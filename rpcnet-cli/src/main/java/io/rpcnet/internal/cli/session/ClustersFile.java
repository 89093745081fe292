package io.rpcnet.internal.cli.session;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * The file {@code ~/.rpcnet/clusters.properties}, whose keys have the form
 * {@code cluster.property}.
 */
final class ClustersFile {

	private static final String LOCATION = ".rpcnet/clusters.properties";

	private final Path home;

	private final Path file;

	private final Map<String, String> values = new TreeMap<>();

	/** The keys that occur several times with different values. */
	private final Set<String> overridden = new TreeSet<>();

	/**
	 * Read a file, which may be missing.
	 * @param home the directory that {@code ~} stands for
	 */
	ClustersFile(Path home, Path file) {
		this.home = home;
		this.file = file;
		if (Files.exists(file)) {
			try {
				new Loader().load(new StringReader(ConfigText.read(file, "clusters file")));
			}
			catch (IOException | IllegalArgumentException ex) {
				throw new UsageException(
						"%s contains an invalid \\u escape; write paths with / or \\\\".formatted(file));
			}
		}
	}

	static ClustersFile in(Homes homes) {
		Path home = homes.containing(LOCATION);
		return new ClustersFile(home, home.resolve(LOCATION));
	}

	Set<String> keys() {
		return this.values.keySet();
	}

	Set<String> overriddenKeys() {
		return this.overridden;
	}

	/**
	 * Return the names of the clusters that have addresses.
	 */
	Set<String> clusters() {
		Set<String> names = new TreeSet<>();
		for (String key : keys()) {
			if (key.endsWith(".to")) {
				names.add(key.substring(0, key.lastIndexOf('.')));
			}
		}
		return names;
	}

	/**
	 * Return the value of a property, or an empty string.
	 */
	String value(String cluster, String property) {
		return this.values.getOrDefault(cluster + "." + property, "");
	}

	/**
	 * Return a boolean property, in any spelling that Spring accepts, or null.
	 */
	@Nullable Boolean flag(String cluster, String property) {
		String key = cluster + "." + property;
		String value = this.values.get(key);
		if (value == null) {
			return null;
		}
		return switch (value.toLowerCase(Locale.ROOT)) {
			case "true", "yes", "on", "1" -> true;
			case "false", "no", "off", "0" -> false;
			default ->
				throw new UsageException("'%s' in %s must be true or false, not '%s'".formatted(key, this.file, value));
		};
	}

	/**
	 * Return the file that a property names, relative to this file, or null.
	 */
	@Nullable Path path(String cluster, String property) {
		String value = value(cluster, property);
		return value.isEmpty() ? null : this.file.toAbsolutePath().resolveSibling(expand(value));
	}

	/**
	 * Return a path in which a leading {@code ~} is replaced with the home directory.
	 */
	Path expand(String path) {
		try {
			return path.startsWith("~/") ? this.home.toAbsolutePath().resolve(path.substring(2)) : Path.of(path);
		}
		catch (InvalidPathException ex) {
			throw new UsageException("'%s' is not a valid path: %s".formatted(path, ex.getReason()));
		}
	}

	@Override
	public String toString() {
		return this.file.toString();
	}

	/**
	 * Receives each line, including those that a later line overrides.
	 */
	@SuppressWarnings("serial")
	private final class Loader extends Properties {

		@Override
		public synchronized @Nullable Object put(Object key, Object value) {
			String text = value.toString().strip();
			String earlier = ClustersFile.this.values.put(key.toString(), text);
			if (earlier != null && !earlier.equals(text)) {
				ClustersFile.this.overridden.add(key.toString());
			}
			return earlier;
		}

	}

}
