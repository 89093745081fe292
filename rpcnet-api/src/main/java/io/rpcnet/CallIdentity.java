package io.rpcnet;

import java.security.Principal;

import org.jspecify.annotations.Nullable;

/**
 * The verified identity of a caller.
 *
 * @since 0.1.0
 */
@Internal
public interface CallIdentity {

	/** The application itself, which calls with its own token or certificate. */
	CallIdentity APPLICATION = new CallIdentity() {

		@Override
		public @Nullable Principal principal() {
			return null;
		}

		@Override
		public boolean hasToken() {
			return true;
		}

	};

	/**
	 * Return the caller.
	 * @return the caller, or null if the caller is not authenticated
	 */
	@Nullable Principal principal();

	/**
	 * Return whether a call that relays tokens would send one for this caller.
	 * @return true if that is not known yet; false by default
	 */
	default boolean hasToken() {
		return false;
	}

	/**
	 * Return the identity of the caller that a context describes.
	 * @param context the context
	 * @return the identity, or null for an outgoing call, or if callers are not
	 * authenticated
	 */
	static @Nullable CallIdentity of(RpcContext context) {
		return context.identity();
	}

}
