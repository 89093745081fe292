package io.rpcnet.internal.call;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.security.PrivilegedActionException;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.core.retry.RetryException;
import reactor.core.Exceptions;

import io.rpcnet.RpcException;
import io.rpcnet.internal.log.Causes;

/**
 * Finds a failure inside the exceptions that futures, retries and proxies wrap around it.
 * An exception in which the application wraps a failure is not such a wrapper, because it
 * gives the failure another meaning.
 */
public final class WrappedFailures {

	private static final List<Class<?>> WRAPPERS = List.of(CompletionException.class, ExecutionException.class,
			UndeclaredThrowableException.class, InvocationTargetException.class, PrivilegedActionException.class,
			RetryException.class, Cache.ValueRetrievalException.class);

	/** The wrappers of later JDKs and of optional libraries. */
	private static final Set<String> OPTIONAL_WRAPPERS = Set.of(
			"java.util.concurrent.StructuredTaskScope$FailedException", "jakarta.servlet.ServletException",
			"org.springframework.retry.ExhaustedRetryException",
			"org.springframework.cloud.client.circuitbreaker.NoFallbackAvailableException");

	/**
	 * Reactor's {@code block()} adds this to combined failures, as a plain
	 * {@link Exception}.
	 */
	private static final String BLOCK_MARKER = "#block terminated with an error";

	private WrappedFailures() {
	}

	/**
	 * Remove all wrappers from a failure.
	 * @param failure the failure
	 * @return the first exception in the chain of causes that is not a wrapper
	 */
	public static Throwable unwrap(Throwable failure) {
		Throwable current = Exceptions.unwrap(failure);
		for (int depth = 0; depth < Causes.MAX_DEPTH; depth++) {
			Throwable cause = isWrapper(current) ? current.getCause() : commonFailure(current);
			if (cause == null) {
				break;
			}
			current = Exceptions.unwrap(cause);
		}
		return current;
	}

	// Operators such as zipDelayError and firstWithValue combine the
	// failures of several calls
	private static @Nullable Throwable commonFailure(Throwable failure) {
		Throwable combined = (failure instanceof NoSuchElementException) ? failure.getCause() : failure;
		if (combined == null || !Exceptions.isMultiple(combined)) {
			return null;
		}
		List<Throwable> all = new ArrayList<>(Exceptions.unwrapMultipleExcludingTracebacks(combined));
		all.removeIf((each) -> BLOCK_MARKER.equals(each.getMessage()));
		return (!all.isEmpty() && all.get(0) instanceof RpcException first
				&& all.stream()
					.allMatch((each) -> each instanceof RpcException other && other.status() == first.status())) ? first
							: null;
	}

	private static boolean isWrapper(Throwable failure) {
		return Exceptions.isRetryExhausted(failure) || OPTIONAL_WRAPPERS.contains(failure.getClass().getName())
				|| WRAPPERS.stream().anyMatch((wrapper) -> wrapper.isInstance(failure));
	}

}
