package io.rpcnet.internal.call;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.security.PrivilegedActionException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

import org.springframework.cache.Cache;
import org.springframework.core.retry.RetryException;
import reactor.core.Exceptions;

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

	/** Causes can form a cycle. */
	private static final int MAX_DEPTH = 16;

	private WrappedFailures() {
	}

	/**
	 * Remove all wrappers from a failure.
	 * @param failure the failure
	 * @return the first exception in the chain of causes that is not a wrapper
	 */
	public static Throwable unwrap(Throwable failure) {
		Throwable current = Exceptions.unwrap(failure);
		for (int depth = 0; depth < MAX_DEPTH && isWrapper(current); depth++) {
			Throwable cause = current.getCause();
			if (cause == null) {
				break;
			}
			current = Exceptions.unwrap(cause);
		}
		return current;
	}

	private static boolean isWrapper(Throwable failure) {
		return Exceptions.isRetryExhausted(failure) || OPTIONAL_WRAPPERS.contains(failure.getClass().getName())
				|| WRAPPERS.stream().anyMatch((wrapper) -> wrapper.isInstance(failure));
	}

}
