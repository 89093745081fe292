package io.rpcnet.internal.codec;

import org.jspecify.annotations.Nullable;

import io.rpcnet.codec.ValueCodec;

/**
 * A codec that uses Jackson. It can exist for types that Jackson cannot write or read.
 */
interface JacksonCodec extends ValueCodec {

	/**
	 * Find out why the codec cannot work for any value. This takes time.
	 * @param reading whether to decode rather than to encode
	 * @return a sentence that names the type, or null if the codec works
	 */
	@Nullable String obstacle(boolean reading);

}
