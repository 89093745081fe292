package io.rpcnet.internal.check.migration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Collects differences, and converts them to findings.
 */
final class DifferenceReport {

	private static final Logger logger = LoggerFactory.getLogger(DifferenceReport.class);

	private final List<Difference> differences = new ArrayList<>();

	private final StartupWarning warning;

	private final Replacement general;

	/**
	 * Create an empty report.
	 * @param general the replacement to suggest if an inspection fails
	 */
	DifferenceReport(StartupWarning warning, Replacement general) {
		this.warning = warning;
		this.general = general;
	}

	/**
	 * Add what an inspection finds. If it fails, add that as a difference.
	 */
	void inspect(String scope, String part, Supplier<Stream<Difference>> inspection) {
		try {
			inspection.get().forEach(this.differences::add);
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Failed to inspect the {} of '{}'", part, scope, ex);
			this.differences.add(Difference.unchecked(scope, part,
					"the %s, because of %s".formatted(part, Printable.text(ex.toString())), this.general));
		}
	}

	/** Return one finding for each subject. */
	List<Finding> findings() {
		this.differences.sort(Comparator.comparing(Difference::replacement).thenComparing(Difference::key));
		Map<String, Finding> findings = new LinkedHashMap<>();
		for (Difference each : this.differences) {
			findings.putIfAbsent(each.subject(),
					new Finding(this.warning, each.subject(), each.severity(), each.text()));
		}
		return List.copyOf(findings.values());
	}

}
