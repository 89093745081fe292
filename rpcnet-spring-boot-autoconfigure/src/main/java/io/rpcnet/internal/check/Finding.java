package io.rpcnet.internal.check;

import io.rpcnet.internal.log.StartupWarning;

/**
 * A problem that a {@link StartupCheck} has found.
 *
 * @param id the kind of problem
 * @param subject the name of a class, a contract or a property, or empty for the whole
 * application
 * @param severity whether the application may start
 * @param message the problem and its fix on one line. Further lines of an error, such as
 * YAML, are shown once below all errors that have them
 */
public record Finding(StartupWarning id, String subject, Severity severity, String message) {

	/** Create a finding about a failure that is visible, or about an explicit choice. */
	public static Finding warning(StartupWarning id, String subject, String message) {
		return new Finding(id, subject, Severity.WARNING, message);
	}

	/** Create a finding about a wrong result, lost data or a leak. */
	public static Finding error(StartupWarning id, String subject, String message) {
		return new Finding(id, subject, Severity.ERROR, message);
	}

	/** The effect of a finding that the application does not ignore. */
	public enum Severity {

		/** Is logged, and prevents the startup only with {@code rpcnet.warnings.fail}. */
		WARNING,

		/** Prevents the startup. */
		ERROR

	}

}
