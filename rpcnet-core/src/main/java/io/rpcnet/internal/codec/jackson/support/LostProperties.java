package io.rpcnet.internal.codec.jackson.support;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns about properties that do not reach the receiver of a value.
 */
public final class LostProperties {

	private static final Logger logger = LoggerFactory.getLogger(LostProperties.class);

	private LostProperties() {
	}

	/** Warn about a loss that only a value shows. */
	public static void warn(Class<?> type, String property, String reason, String action) {
		logger.warn("Values of {} arrive without '{}', because {}. {}", type.getName(), property, reason, action);
	}

}
