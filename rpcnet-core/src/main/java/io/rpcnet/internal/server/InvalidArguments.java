package io.rpcnet.internal.server;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;
import org.springframework.validation.method.MethodValidationResult;
import org.springframework.validation.method.ParameterErrors;
import org.springframework.validation.method.ParameterValidationResult;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * Tells a caller which of its arguments violate a constraint of the called method.
 * Violations found elsewhere, such as in a result or an entity, are not the caller's
 * fault.
 */
final class InvalidArguments {

	private static final boolean constraintsPresent = ClassUtils
		.isPresent("jakarta.validation.ConstraintViolationException", InvalidArguments.class.getClassLoader());

	private static final int MOST = 10;

	private InvalidArguments() {
	}

	/**
	 * Map a validation failure to the failure for the caller. Return null if it is not
	 * about the arguments.
	 */
	static @Nullable RpcException map(Throwable failure, ServiceMethod called) {
		List<String> broken = List.of();
		if (failure instanceof MethodValidationResult result) {
			broken = isOf(result, called)
					? result.getParameterValidationResults().stream().flatMap(InvalidArguments::describe).toList()
					: broken;
		}
		else if (constraintsPresent) {
			broken = Constraints.describe(failure, called);
		}
		return broken.isEmpty() ? null : new RpcException(RpcStatus.INVALID_ARGUMENT, message(broken), failure);
	}

	private static String message(List<String> broken) {
		String first = String.join("; ", broken.stream().sorted().limit(MOST).toList());
		return "Invalid arguments: %s%s.".formatted(first,
				(broken.size() > MOST) ? "; and " + (broken.size() - MOST) + " more" : "");
	}

	private static boolean isOf(MethodValidationResult result, ServiceMethod called) {
		return !result.isForReturnValue()
				&& isCalled(result.getTarget().getClass(), result.getMethod().getName(), called);
	}

	private static boolean isCalled(Class<?> type, String method, ServiceMethod called) {
		return AopUtils.getTargetClass(called.service()).isAssignableFrom(type)
				&& method.equals(called.contractMethod().name());
	}

	private static Stream<String> describe(ParameterValidationResult result) {
		String parameter = result.getMethodParameter().getParameterName();
		if (result instanceof ParameterErrors errors) {
			return Stream.concat(
					errors.getFieldErrors()
						.stream()
						.map((error) -> line(parameter + "." + error.getField(), error.getDefaultMessage())),
					errors.getGlobalErrors().stream().map((error) -> line(parameter, error.getDefaultMessage())));
		}
		return result.getResolvableErrors().stream().map((error) -> line(parameter, error.getDefaultMessage()));
	}

	private static String line(@Nullable String what, @Nullable String rule) {
		return "'%s' %s".formatted(what, rule);
	}

	/**
	 * Reads exceptions of Jakarta Validation, which is optional.
	 */
	private static final class Constraints {

		private static List<String> describe(Throwable failure, ServiceMethod called) {
			if (failure instanceof ItemValidator.InvalidItemException item) {
				return item.getConstraintViolations()
					.stream()
					.map((violation) -> describe(item.parameter(), violation))
					.distinct()
					.toList();
			}
			return (failure instanceof ConstraintViolationException violated) ? violated.getConstraintViolations()
				.stream()
				.filter((violation) -> isOfArgument(violation, called))
				.map(Constraints::describe)
				.toList() : List.of();
		}

		private static String describe(String stream, ConstraintViolation<?> violation) {
			String path = violation.getPropertyPath().toString();
			return line(path.isEmpty() ? stream : stream + "." + path, violation.getMessage());
		}

		private static boolean isOfArgument(ConstraintViolation<?> violation, ServiceMethod called) {
			Iterator<Path.Node> path = violation.getPropertyPath().iterator();
			Path.Node first = path.next();
			return first.getKind() == ElementKind.METHOD && path.next().getKind() != ElementKind.RETURN_VALUE
					&& isCalled(violation.getRootBeanClass(), first.getName(), called);
		}

		private static String describe(ConstraintViolation<?> violation) {
			String path = violation.getPropertyPath().toString();
			return line(path.substring(path.indexOf('.') + 1), violation.getMessage());
		}

	}

}
