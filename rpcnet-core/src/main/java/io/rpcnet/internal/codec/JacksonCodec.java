package io.rpcnet.internal.codec;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

import io.rpcnet.codec.ValueCodec;

/**
 * A codec that uses Jackson. It can exist for types that Jackson cannot write or read.
 */
abstract class JacksonCodec implements ValueCodec {

	final JacksonFormat format;

	/** The types of the values in a payload. */
	final List<JavaType> types;

	final JacksonFailures failures;

	/** Whether encoding may read files, and therefore block. Set on creation. */
	boolean readsFiles;

	JacksonCodec(JacksonFormat format, List<JavaType> types, String displayName) {
		this.format = format;
		this.types = types;
		this.failures = new JacksonFailures(format.mimeType(), displayName);
	}

	/**
	 * Find out why the codec cannot work for any value. This takes time.
	 * @param reading whether to decode rather than to encode
	 * @return a sentence that names the type, or null if the codec works
	 */
	final @Nullable String obstacle(boolean reading) {
		return this.format.obstacle(this.types, reading);
	}

}
