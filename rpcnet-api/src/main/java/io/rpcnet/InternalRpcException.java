package io.rpcnet;

import org.jspecify.annotations.Nullable;

/**
 * Gives the runtime access to the package-private parts of {@link RpcException}. Not for
 * applications.
 *
 * @since 0.1.0
 */
@Internal
public final class InternalRpcException {

	private InternalRpcException() {
	}

	/**
	 * Mark an exception as a business error.
	 * @param failure the exception
	 * @return the same exception
	 */
	public static RpcException markAsBusinessError(RpcException failure) {
		failure.businessError = true;
		return failure;
	}

	/**
	 * Return the details of an exception without converting them.
	 * @param failure the exception
	 * @return the application's value, {@link EncodedDetails}, or null
	 */
	public static @Nullable Object details(RpcException failure) {
		return failure.details;
	}

	/**
	 * Copy the details, and whether the exception is a business error.
	 * @param <E> the type of the target
	 * @param source the exception to copy from
	 * @param target the exception to copy to
	 * @return the target
	 */
	public static <E extends RpcException> E copyDetails(RpcException source, E target) {
		RpcException copy = target;
		copy.details = source.details;
		copy.businessError = source.businessError;
		return target;
	}

	/**
	 * Details in the form in which they are sent.
	 */
	@Internal
	public interface EncodedDetails {

		/**
		 * Return the details.
		 * @return the details as JSON
		 */
		String json();

		/**
		 * Decode the details.
		 * @param type the type to decode to
		 * @return the value
		 * @throws IllegalArgumentException if the details do not match the type
		 */
		@Nullable Object read(Class<?> type);

	}

}
