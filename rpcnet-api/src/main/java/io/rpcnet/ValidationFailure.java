package io.rpcnet;

import java.util.List;

/**
 * The {@link RpcException#details(Class) details} of a call whose arguments violate Bean
 * Validation constraints.
 *
 * @param violations the violations, sorted by field. A long list is truncated to fit the
 * size limit of details
 * @since 0.1.0
 */
public record ValidationFailure(List<Violation> violations) {

	/**
	 * One violated constraint.
	 *
	 * @param field the path from the parameter to the value, such as {@code wish.pieces}
	 * @param message the message of the constraint
	 */
	public record Violation(String field, String message) {

	}

}
