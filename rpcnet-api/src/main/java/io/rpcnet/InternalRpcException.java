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
	 * Return an exception with details.
	 * @param failure the exception, without details
	 * @param details the application's value, {@link EncodedDetails}, or null
	 * @param businessError whether it is a business error
	 * @return a copy, or the same exception if there is nothing to add
	 */
	public static RpcException with(RpcException failure, @Nullable Object details, boolean businessError) {
		return (details != null || businessError) ? new RpcException(failure, details, businessError) : failure;
	}

	/**
	 * Return the details of an exception without converting them.
	 * @param failure the exception
	 * @return the application's value, {@link EncodedDetails}, or null
	 */
	public static @Nullable Object details(RpcException failure) {
		return failure.rawDetails();
	}

	/**
	 * Copy the details, and whether the exception is a business error.
	 * @param source the exception to copy from
	 * @param target the exception with all other fields
	 * @return the target, or a copy of it
	 */
	public static RpcException copyDetails(RpcException source, RpcException target) {
		return with(target, source.rawDetails(), source.isBusinessError());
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
