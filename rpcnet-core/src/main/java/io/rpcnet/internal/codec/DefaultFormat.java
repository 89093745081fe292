package io.rpcnet.internal.codec;

import java.lang.reflect.Type;

import org.jspecify.annotations.Nullable;

import io.rpcnet.codec.PayloadCodec;

/**
 * A format that is present by default. Unlike an application's {@link PayloadCodec}, it
 * can be called at any time and by many threads at once.
 */
interface DefaultFormat extends PayloadCodec {

	/**
	 * Return this format for payloads of which more is known.
	 * @param names what messages call the payloads
	 */
	default DefaultFormat with(PayloadNames names) {
		return this;
	}

	/** Return this format, which must be JSON, so that it accepts protobuf messages. */
	default DefaultFormat withMessages() {
		return this;
	}

	/**
	 * Report a type of a method to the application's {@link PayloadListener}.
	 * @param view the JSON view that the handler declares for it, or null
	 * @param sent whether this side writes its values
	 */
	default void report(String route, Type type, @Nullable Class<?> view, boolean client, boolean sent) {
	}

	/** Let each {@code Any} of an exported contract contain a protobuf message. */
	default void allowInAny(String contract, Class<?> message) {
	}

	/** Load what the first payload may need, and startup did not. */
	default void prepare() {
	}

}
