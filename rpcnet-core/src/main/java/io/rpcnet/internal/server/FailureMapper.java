package io.rpcnet.internal.server;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.context.MessageSource;
import reactor.core.Exceptions;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.ResponseStatuses;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.call.WrappedFailures;
import io.rpcnet.internal.codec.MethodErrors;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.DeclaredError;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.server.route.InvalidArguments;
import io.rpcnet.internal.server.route.ServiceMethod;
import io.rpcnet.internal.wire.FailureOrigin;
import io.rpcnet.internal.wire.InterruptedCallException;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.RemoteFailure;
import io.rpcnet.internal.wire.WireErrors;
import io.rpcnet.service.RpcExceptionMapper;

/**
 * Maps the failure of a call to what the caller receives, and logs the details that it
 * does not receive. Used in the {@link CallScope} of the call.
 *
 * @param causes limits the log for each type of business error, so that a frequent one
 * hides no other
 */
public record FailureMapper(List<RpcExceptionMapper> mappers, MessageSource messages, WarningThrottle rejectedTasks,
		Map<String, WarningThrottle> causes) {

	private static final Logger logger = LoggerFactory.getLogger(FailureMapper.class);

	public FailureMapper(List<RpcExceptionMapper> mappers, MessageSource messages) {
		this(mappers, messages, new WarningThrottle(logger), new ConcurrentHashMap<>());
	}

	/**
	 * Return the failure for the caller. Never throws.
	 * @param called the method, or null when the route is unknown
	 */
	RpcException map(Throwable failure, @Nullable ServiceMethod called, ServerCall call) {
		Throwable unwrapped = unwrap(failure);
		Throwable described = UserCodeErrors.described(unwrapped);
		Throwable reason = WrappedFailures.unwrap(described);
		Throwable decoded = (called != null && isUndeclaredError(reason)) ? called.errors().decode(reason) : reason;
		RpcException declared = (called != null) ? map(called.errors()::encode, decoded) : null;
		if (declared != null) {
			return logCause(declared, decoded, call);
		}
		if (reason instanceof RpcException known && !isUndeclaredError(known)) {
			// Before the call has begun, only this node can have rejected it
			return !call.hasBegun() ? known : isOfNestedCall(known) ? new NestedCallException(known) : own(known);
		}
		RpcException mapped = mapKnown(unwrapped, called, call);
		if (mapped == null && reason != described) {
			mapped = mapKnown(reason, called, call);
		}
		if (mapped == null && called != null) {
			mapped = map(called.errors()::encodeListed, decoded);
		}
		if (mapped == null && called != null) {
			mapped = map((thrown) -> mapAnnotated(thrown, called), reason);
		}
		return (mapped != null) ? logCause(mapped, decoded, call) : mapUnexpected(described, call);
	}

	private RpcException logCause(RpcException mapped, Throwable thrown, ServerCall call) {
		// A mapper may pass on the error of a nested call, which its own server has
		// logged
		Throwable cause = (mapped.isBusinessError() && mapped.getCause() == thrown) ? thrown.getCause() : null;
		if (cause != null) {
			this.causes.computeIfAbsent(mapped.type(), (type) -> new WarningThrottle(logger))
				.warn("Call to '{}' failed with a business error whose cause is not sent: {}", call.route(),
						"'" + mapped.type() + "', request id " + call.requestId(), cause);
		}
		return mapped;
	}

	// A nested call has failed with a business error that is in no contract
	private static boolean isUndeclaredError(Throwable failure) {
		return failure instanceof RpcException known && known.isBusinessError() && known.getCause() != null
				&& RemoteFailure.of(known.getCause()).origin() == FailureOrigin.UNDECLARED_ERROR;
	}

	private @Nullable RpcException mapAnnotated(Throwable failure, ServiceMethod called) {
		if (MethodErrors.isRebuilt(failure)) {
			return null;
		}
		RpcException error = called.errors().encodeUndeclared(failure);
		return (error != null) ? error : ResponseStatuses.map(failure, this.messages);
	}

	private static RpcException own(RpcException thrown) {
		boolean known = thrown instanceof InterruptedCallException || thrown instanceof NestedCallException;
		return (thrown.status() == RpcStatus.ABORTED && !known) ? new InterruptedCallException(thrown) : thrown;
	}

	private static boolean isOfNestedCall(RpcException failure) {
		return failure.requestId() != null || failure instanceof NotExecutedException;
	}

	private @Nullable RpcException mapKnown(Throwable failure, @Nullable ServiceMethod called, ServerCall call) {
		for (RpcExceptionMapper mapper : this.mappers) {
			RpcException mapped = map(mapper, failure);
			if (mapped != null) {
				return mapped;
			}
		}
		RpcException invalid = (called != null) ? map((thrown) -> InvalidArguments.map(thrown, called), failure) : null;
		return (invalid != null) ? invalid : map((thrown) -> AccessFailures.map(thrown, call), failure);
	}

	private RpcException mapUnexpected(Throwable described, ServerCall call) {
		RpcException disclosed = WireErrors.disclose(described, call.requestId());
		if (disclosed.status() == RpcStatus.INTERNAL || disclosed.isBusinessError()) {
			logger.error("Call to '{}' failed with {}, request id {}{}", Printable.text(call.route()),
					RpcStatus.INTERNAL, call.requestId(), advice(described), Printable.thrown(described));
			call.recordLoggedError();
			String node = call.labels().worker();
			return new RpcException(RpcStatus.INTERNAL,
					"The handler of '%s' failed: look for the request id '%s' in the log of %s.".formatted(
							Printable.text(call.route()), call.requestId(),
							(node != null) ? "node '" + node + "'" : "the server"),
					described);
		}
		// An executor of the application may be full or shut down
		if (described instanceof RejectedExecutionException && !call.isHandlerRejected()) {
			this.rejectedTasks.warn("Call to '{}' failed with RESOURCE_EXHAUSTED, {}", call.route(),
					"request id %s: %s".formatted(call.requestId(), described));
		}
		return disclosed;
	}

	private static String advice(Throwable unexpected) {
		Throwable reason = WrappedFailures.unwrap(unexpected);
		return (DeclaredError.annotatedClass(reason.getClass()) == null && !isUndeclaredError(reason)) ? ""
				: ". To send a business error that is checked or comes from a nested call, declare its own class in the throws clause of the contract's method";
	}

	/**
	 * Encode the details of a failure. Never throws.
	 * @return the JSON, or null if there are no details or they cannot be sent
	 */
	@Nullable String details(RpcException failure, @Nullable ServiceMethod called, ServerCall call) {
		try {
			return (called != null) ? called.errors().details().json(failure) : null;
		}
		catch (Throwable ex) {
			logger.warn("The error '{}' of '{}' is sent without its details, request id {}",
					Printable.text(failure.type()), Printable.text(call.route()), call.requestId(),
					UserCodeErrors.logged(ex));
			return null;
		}
	}

	/**
	 * Log why a payload could not be encoded or decoded, and return the same failure. The
	 * caller learns where it failed, but not what the application's classes threw.
	 */
	RpcException log(RpcException failure, ServerCall call) {
		Throwable thrown = PayloadCodecs.thrownByValue(failure);
		Throwable cause = (thrown != null) ? UserCodeErrors.logged(thrown) : null;
		Level level = (failure.status() == RpcStatus.INTERNAL) ? Level.ERROR
				: (cause != null) ? Level.WARN : Level.DEBUG;
		if (logger.isEnabledForLevel(level)) {
			logger.atLevel(level)
				.setCause(cause)
				.log("Call to '{}' failed with {}, request id {}: {}", Printable.text(call.route()), failure.status(),
						call.requestId(), Printable.text(failure.getMessage()));
		}
		return failure;
	}

	private static @Nullable RpcException map(RpcExceptionMapper mapper, Throwable failure) {
		try {
			RpcException mapped = mapper.map(failure);
			// An exception whose own methods throw cannot be sent
			return (mapped != null && UserCodeErrors.described(mapped) == mapped) ? mapped : null;
		}
		catch (Throwable ex) {
			logger.error("{} failed to map {}", mapper.getClass().getName(), failure.getClass().getName(),
					UserCodeErrors.logged(ex));
			return null;
		}
	}

	// Removes the wrappers that passing on the handler's result adds. Mappers and the log
	// get any other wrapper, which the handler itself has thrown
	private static Throwable unwrap(Throwable failure) {
		Throwable unwrapped = Exceptions.unwrap(failure);
		Throwable cause = (unwrapped instanceof CompletionException) ? unwrapped.getCause() : null;
		return (cause != null) ? cause : unwrapped;
	}

}
