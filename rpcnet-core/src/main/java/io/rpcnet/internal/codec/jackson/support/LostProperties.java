package io.rpcnet.internal.codec.jackson.support;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about properties that do not reach the receiver of a value.
 */
public final class LostProperties {

	private static final Logger logger = LoggerFactory.getLogger(LostProperties.class);

	private final Map<String, Set<String>> lost = new LinkedHashMap<>();

	/** Collect a property for {@link #report}. */
	public void add(String property, String reason, String action) {
		this.lost.computeIfAbsent(reason + ". " + action, (key) -> new LinkedHashSet<>()).add(property);
	}

	public boolean isEmpty() {
		return this.lost.isEmpty();
	}

	/** Report the collected properties of a class in one message, if there are any. */
	public void report(StartupWarning warning, Class<?> type) {
		StringJoiner message = new StringJoiner(". They also arrive without ");
		this.lost
			.forEach((cause, names) -> message.add("'%s', because %s".formatted(String.join("', '", names), cause)));
		if (!this.lost.isEmpty()) {
			warning.reportFor(type.getName(), logger, "Values of {} arrive without {}", type.getName(), message);
		}
	}

	/** Warn about a loss that only a value shows. */
	public static void warn(Class<?> type, String property, String reason, String action) {
		logger.warn("Values of {} arrive without '{}', because {}. {}", type.getName(), property, reason, action);
	}

}
