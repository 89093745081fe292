package io.rpcnet.internal.cli.session;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

import io.rpcnet.internal.cli.input.Spelling;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Finds keys of the clusters file that have no effect. They get a warning, because a
 * newer CLI may share the file. A key that was meant to enable host name verification for
 * the chosen cluster is an error.
 *
 * @param file the clusters file
 * @param chosen the name of the chosen cluster, or an empty string
 * @param warnings receives the warnings
 */
record ClustersFileValidator(ClustersFile file, String chosen, Consumer<String> warnings) {

	private static final String VERIFY = "verify-host-names";

	private static final List<String> PROPERTIES = List.of("to", "ca", "authority", "ca-password", "ca-password-file",
			"certificate", "key", "key-alias", "key-password", "key-password-file", "token", "token-file", VERIFY,
			"plain");

	/** The most single-character edits that count as a typo. */
	private static final int MAX_TYPOS = 3;

	private static final int MAX_SHOWN = 8;

	void validate() {
		Set<String> clusters = this.file.clusters();
		for (String key : this.file.keys()) {
			String cluster = clusterOf(key, clusters);
			String property = key.substring(cluster.isEmpty() ? 0 : cluster.length() + 1);
			boolean known = !cluster.isEmpty() && PROPERTIES.contains(property);
			boolean inChosen = !cluster.isEmpty() && cluster.equals(this.chosen);
			boolean orphan = !inChosen && !clusters.contains(cluster);
			if (inChosen ? !known && resemblesVerify(property) : orphan && isMeantForChosen(cluster, property)) {
				throw new UsageException("unknown key '%s' in %s; to verify host names, write '%s.%s=true'"
					.formatted(key, this.file, this.chosen, VERIFY));
			}
			if (!known) {
				this.warnings.accept(
						"The unknown key '%s' in %s is ignored. Keys have the form CLUSTER.PROPERTY, with the properties %s."
							.formatted((orphan && !resemblesVerify(property)) ? abbreviate(key) : key, this.file,
									String.join(", ", PROPERTIES)));
			}
			else if (orphan && property.equals(VERIFY)) {
				this.warnings.accept("'%s' in %s is ignored, and there is no '%s.to'. Check the name of the cluster."
					.formatted(key, this.file, cluster));
			}
			else if (inChosen && this.file.overriddenKeys().contains(key)) {
				this.warnings.accept("'%s' has several values in %s. The last one is used.".formatted(key, this.file));
			}
		}
	}

	/** The names of clusters, and misspelt properties, may contain dots. */
	private String clusterOf(String key, Set<String> clusters) {
		int last = key.lastIndexOf('.');
		for (int end = last; end > 0; end = key.lastIndexOf('.', end - 1)) {
			String name = key.substring(0, end);
			if (name.equals(this.chosen) || clusters.contains(name)) {
				return name;
			}
		}
		return key.substring(0, Math.max(0, last));
	}

	private boolean isMeantForChosen(String cluster, String property) {
		return !this.chosen.isEmpty() && resemblesVerify(property)
				&& (cluster.equalsIgnoreCase(this.chosen) || (cluster.isEmpty() && property.startsWith(this.chosen)));
	}

	private static boolean resemblesVerify(String property) {
		String letters = property.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
		return letters.contains("verif") || letters.contains("hostname")
				|| Spelling.isWithin(MAX_TYPOS, letters, "verifyhostnames");
	}

	// A token that an editor has wrapped onto a separate line is read as a key
	private static String abbreviate(String key) {
		return (key.length() > 2 * MAX_SHOWN) ? key.substring(0, MAX_SHOWN) + "..." : key;
	}

}
