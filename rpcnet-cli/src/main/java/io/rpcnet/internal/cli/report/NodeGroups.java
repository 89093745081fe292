package io.rpcnet.internal.cli.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Collects the labels of nodes by a finding, so that each finding is reported once.
 */
final class NodeGroups {

	private final Map<String, StringJoiner> labels = new LinkedHashMap<>();

	void add(String finding, String label) {
		this.labels.computeIfAbsent(finding, (key) -> new StringJoiner(", ")).add(label);
	}

	/**
	 * Return a sentence for each finding.
	 * @param format has placeholders for the finding and for the labels
	 */
	List<String> describe(String format) {
		return this.labels.entrySet().stream().map((same) -> format.formatted(same.getKey(), same.getValue())).toList();
	}

	/** Return a line for each finding, unless all nodes agree. */
	List<String> differences() {
		return (this.labels.size() > 1) ? describe("%s: %s") : List.of();
	}

}
