package io.rpcnet.internal.log;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.boot.diagnostics.FailureAnalyzedException;

/**
 * Collects the findings that prevent an application from starting, so that one failure
 * lists them all. Thread-safe.
 */
final class StartupErrors {

	private final List<String> ignored;

	private final Set<Finding> findings = new ConcurrentSkipListSet<>();

	private boolean collecting;

	/**
	 * Create an instance that throws each finding at once.
	 * @param ignored the entries that the suggested {@code ignore} list must keep
	 */
	StartupErrors(List<String> ignored) {
		this.ignored = ignored;
	}

	synchronized void setCollecting(boolean collecting) {
		this.collecting = collecting;
	}

	/**
	 * Collect a finding, or throw it if no later failure would list it.
	 * @param name the id, and the subject if there is one
	 * @param message a summary, and optionally further lines with details
	 */
	synchronized void add(String name, String message) {
		String[] parts = message.split("\\R", 2);
		Finding finding = new Finding(name, parts[0], (parts.length > 1) ? parts[1] : "");
		if (!this.collecting) {
			throw failure(List.of(finding));
		}
		this.findings.add(finding);
	}

	void requireNone() {
		if (!this.findings.isEmpty()) {
			throw failure(List.copyOf(this.findings));
		}
	}

	private FailureAnalyzedException failure(List<Finding> listed) {
		StringBuilder text = new StringBuilder("These problems would cause wrong results, lost data or leaks:\n");
		for (int i = 0; i < listed.size(); i++) {
			Finding finding = listed.get(i);
			text.append(" - %s [%s]\n".formatted(finding.summary(), finding.name()));
			boolean shownLater = i + 1 < listed.size() && listed.get(i + 1).details().equals(finding.details());
			text.append(shownLater ? "" : finding.details().indent(5));
		}
		return new FailureAnalyzedException(text.toString().stripTrailing(), action(listed));
	}

	private String action(Collection<Finding> listed) {
		return Stream.concat(this.ignored.stream(), listed.stream().map(Finding::name))
			.distinct()
			.map((name) -> "        - '%s'".formatted(name.replace("'", "''")))
			.collect(Collectors.joining("\n", """
					Fix each problem. Acknowledge only those that you have replaced in another way, or accept:

					  rpcnet:
					    warnings:
					      ignore:
					""", ""));
	}

	private record Finding(String name, String summary, String details) implements Comparable<Finding> {

		// Findings with the same details are adjacent, so that these are shown once
		@Override
		public int compareTo(Finding other) {
			return Comparator.comparing(Finding::details)
				.thenComparing(Finding::name)
				.thenComparing(Finding::summary)
				.compare(this, other);
		}

	}

}
