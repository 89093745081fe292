package io.rpcnet.internal.codec;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.jackson.UnknownFields;

/**
 * A codec that uses Jackson. It can exist for types that Jackson cannot write or read.
 */
abstract class JacksonCodec implements ValueCodec {

	final JacksonFormat format;

	/** The types of the values in a payload. */
	final List<JavaType> types;

	final JacksonFailures failures;

	final RenamedFields renamed;

	/** Whether encoding may read files, and therefore block. Set on creation. */
	boolean readsFiles;

	JacksonCodec(JacksonFormat format, List<JavaType> types, String displayName) {
		this.format = format;
		this.types = types;
		this.failures = new JacksonFailures(format.mimeType(), displayName);
		this.renamed = new RenamedFields(format);
	}

	/** Return the reader of the value with an index in the payload. */
	final ObjectReader reader(int index) {
		return this.format.reader(this.types.get(index), index)
			.withAttribute(UnknownFields.Listener.class, this.renamed);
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
