package io.rpcnet.internal.migration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Collects differences, and logs one message for the application and one for each
 * contract.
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
	 * Add what an inspection finds. If it fails, add that instead of failing the startup.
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

	/**
	 * Log the messages.
	 * @param replaced the calls that RPC calls replace
	 * @param all what the application's scope stands for
	 */
	void log(String replaced, String all) {
		this.differences.sort(Comparator.comparing(Difference::replacement).thenComparing(Difference::key));
		Map<String, Map<String, String>> scopes = new TreeMap<>();
		for (Difference each : this.differences) {
			if (this.differences.stream().noneMatch((other) -> other.includes(each))) {
				scopes.computeIfAbsent(each.scope(), (scope) -> new LinkedHashMap<>())
					.putIfAbsent(each.subject(), each.text());
			}
		}
		scopes.forEach((scope, items) -> this.warning.reportItems(logger,
				"RPC calls differ from %s for %s. Once an item is replaced or not needed, add its id to 'rpcnet.warnings.ignore':"
					.formatted(replaced, scope.equals(Difference.APPLICATION) ? all : "'" + scope + "'"),
				items));
	}

}
