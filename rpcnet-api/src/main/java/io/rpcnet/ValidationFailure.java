package io.rpcnet;

import java.util.List;

/**
 * The {@link RpcException#details(Class) details} of a call whose arguments violate Bean
 * Validation constraints.
 * <p>
 * The message of the failure also names the fields and constraints. To select groups, put
 * {@code @Validated} on a method or parameter. An invalid entity, or an invalid result of
 * a {@code @Validated} class, fails the call with {@link RpcStatus#INTERNAL}, because the
 * caller is not at fault. An {@link io.rpcnet.service.RpcExceptionMapper} can override
 * both statuses.
 * <p>
 * If a stream parameter has {@code @Valid}, or is a {@code Flux} or {@code Publisher}
 * with constraints on its items, the handler receives the items up to the first invalid
 * one. Its stream then fails with a {@code ConstraintViolationException}, which reaches
 * the caller as {@link RpcStatus#INVALID_ARGUMENT}. Items are validated on an event loop,
 * so their validators must not block.
 * <p>
 * Unlike Spring MVC, a service also validates the elements of nested containers, of a
 * {@code @Valid Set} and of a {@code @Validated} collection, and always applies the
 * groups of a method to its {@code @Valid} parameters.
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
