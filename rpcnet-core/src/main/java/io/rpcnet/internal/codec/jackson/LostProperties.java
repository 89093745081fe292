package io.rpcnet.internal.codec.jackson;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns about a property that does not reach the receiver of a value.
 */
public final class LostProperties {

	// Applications configure one logger for all lost content
	private static final Logger logger = LoggerFactory.getLogger("io.rpcnet.internal.codec.LostContent");

	private LostProperties() {
	}

	public static void warn(Class<?> type, String property, String reason, String action) {
		logger.warn("Values of {} arrive without '{}', because {}. {}", type.getName(), property, reason, action);
	}

}
