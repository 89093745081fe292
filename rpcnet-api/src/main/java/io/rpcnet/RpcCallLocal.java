package io.rpcnet;

import org.jspecify.annotations.Nullable;

/**
 * Passes a thread-local of the application, such as its user or tenant, along a chain of
 * calls. Declare it as a bean in the caller and in the server. Calls to the built-in
 * services do not use it.
 * <p>
 * A typed client calls {@link #send} if there is a value, and directors forward the
 * metadata. The server calls {@link #receive}, and sets the result wherever it runs code
 * of the call: interceptors, deserializers, validators, the handler, serializers and
 * exception mappers. It restores the thread's own value afterwards. Micrometer's context
 * propagation also carries the value, so it needs no {@code ThreadLocalAccessor}. Do not
 * use an {@code InheritableThreadLocal}: a pooled thread keeps the value of its creator.
 * <p>
 * A client finds the value where it finds a relayed token, as
 * {@code rpcnet.client.token.relay-from} determines. Metadata that is set for a single
 * call overrides the entries of {@link #send}. A handler that passes its context to a
 * call forwards its metadata, except the entries that {@link #receive} has looked up. If
 * {@code receive} iterates over the entries or copies them, none is forwarded.
 * <p>
 * For a call over HTTP, a web filter can set the value. The call keeps that value if
 * {@code receive} returns null, and a director forwards it. On WebFlux, the filter must
 * write the value to the Reactor context, under the key of the application's own
 * {@code ThreadLocalAccessor}.
 * <p>
 * Metadata is only the caller's claim. Check {@link RpcContext#principal()} before you
 * trust it.
 *
 * @param <T> the type of the value
 * @since 0.1.0
 */
public interface RpcCallLocal<T> {

	/**
	 * Return the value of this thread. Called often, and must not block.
	 * @return the value, or null if the thread has none
	 */
	@Nullable T get();

	/**
	 * Set the value of this thread. Called often, and must not block.
	 * @param value the value, or null to remove it
	 */
	void set(@Nullable T value);

	/**
	 * Add a value to an outgoing call, usually as {@link RpcContext.Builder#metadata
	 * metadata}. Called before the client interceptors, and must not block.
	 * @param value the value
	 * @param call builds the context of the call
	 */
	void send(T value, RpcContext.Builder call);

	/**
	 * Return the value of an incoming call. Called once, after the access rule has
	 * admitted the caller and before the server interceptors. Beans are called in
	 * {@code @Order}, and each sees the values of those before it. An exception rejects
	 * the call, and is mapped like an exception of the handler.
	 * @param call the context of the call
	 * @return the value, or null for none. A call over HTTP then keeps the value that a
	 * filter has set
	 */
	@Nullable T receive(RpcContext call);

	/**
	 * Return whether {@link #receive} may block, for example to load a user. It then runs
	 * on a handler thread, which costs each call a thread switch. Otherwise, it runs on
	 * the event loop.
	 * @return true by default
	 */
	default boolean mayBlock() {
		return true;
	}

}
