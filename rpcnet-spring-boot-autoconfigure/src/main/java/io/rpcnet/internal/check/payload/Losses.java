package io.rpcnet.internal.check.payload;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.Finding.Severity;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Collects the properties of a class that do not arrive into one finding.
 */
final class Losses {

	private final StartupWarning id;

	private final Class<?> type;

	private final Map<String, Set<String>> byCause = new LinkedHashMap<>();

	private Severity severity = Severity.WARNING;

	Losses(StartupWarning id, Class<?> type) {
		this.id = id;
		this.type = type;
	}

	/**
	 * Add a property.
	 * @param cause the reason, followed by a sentence with the fix
	 */
	void add(String property, String cause, boolean error) {
		this.byCause.computeIfAbsent(cause, (key) -> new LinkedHashSet<>()).add(property);
		this.severity = error ? Severity.ERROR : this.severity;
	}

	Stream<Finding> finding() {
		StringJoiner message = new StringJoiner(". They also arrive without ",
				"Values of %s arrive without ".formatted(this.type.getName()), "");
		this.byCause
			.forEach((cause, names) -> message.add("'%s', because %s".formatted(String.join("', '", names), cause)));
		return this.byCause.isEmpty() ? Stream.empty()
				: Stream.of(new Finding(this.id, this.type.getName(), this.severity, message.toString()));
	}

}
