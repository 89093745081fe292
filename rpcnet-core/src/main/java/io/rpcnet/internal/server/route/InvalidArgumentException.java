package io.rpcnet.internal.server.route;

import java.util.Set;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import org.jspecify.annotations.Nullable;

/**
 * The violations that RpcNet has found in the arguments of the current call.
 */
final class InvalidArgumentException extends ConstraintViolationException {

	private static final long serialVersionUID = 1;

	/**
	 * The parameter at which the paths of the violations begin, or null if they begin at
	 * the method.
	 */
	final @Nullable String parameter;

	InvalidArgumentException(@Nullable String parameter, Set<ConstraintViolation<?>> violations) {
		super(violations);
		this.parameter = parameter;
	}

}
