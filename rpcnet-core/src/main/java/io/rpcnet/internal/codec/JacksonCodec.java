package io.rpcnet.internal.codec;

import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.cbor.CborShape;
import io.rpcnet.internal.cbor.ChunkedOutput;

/**
 * A codec that uses Jackson. It can exist for types that Jackson cannot write or read.
 */
abstract class JacksonCodec implements ValueCodec {

	private static final int INITIAL_CAPACITY = 256;

	final JacksonFormat format;

	/** The types of the values in a payload. */
	final List<JavaType> types;

	private final JacksonFailures failures;

	private final Map<JavaType, HeapLayout> layouts = new ConcurrentHashMap<>();

	/** Whether encoding may read files, and therefore block. */
	final boolean readsFiles;

	JacksonCodec(JacksonFormat format, List<JavaType> types, String displayName, boolean readsFiles) {
		this.format = format;
		this.types = types;
		this.readsFiles = readsFiles;
		this.failures = new JacksonFailures(format.mimeType(), displayName);
	}

	@Override
	public final ByteBuf encode(@Nullable Object value) {
		ChunkedOutput out = new ChunkedOutput(INITIAL_CAPACITY);
		try {
			write(out, value);
			return out.toBuffer();
		}
		catch (JacksonException ex) {
			throw this.failures.unwritable(named(ex), !this.format.names().result());
		}
	}

	/** Return a shape that writes and reads CBOR as this codec does. */
	abstract CborShape shape();

	abstract void write(OutputStream out, @Nullable Object value);

	@Override
	public final @Nullable Object decode(ByteBuf data) {
		if (!data.isReadable()) {
			// This is how servers of other RSocket libraries send a null result
			if (this.format.names().isResultOfMethod()) {
				return null;
			}
			throw this.failures.empty();
		}
		try (JsonParser parser = this.format.parser(data)) {
			return read(parser);
		}
		// Jackson also throws exceptions of other types for unexpected input
		catch (RuntimeException ex) {
			throw this.failures.unreadable(this, (ex instanceof JacksonException known) ? named(known) : ex);
		}
	}

	abstract @Nullable Object read(JsonParser parser);

	/** Add the name of the whole payload to the path of a failure, if it has one. */
	JacksonException named(JacksonException failure) {
		return failure;
	}

	/** Return the reader of the value with an index in the payload. */
	final ObjectReader reader(int index) {
		return this.format.reader(this.types.get(index), index);
	}

	/** Return the layout of a type that the payload contains. */
	final HeapLayout layout(JavaType type) {
		HeapLayout layout = this.layouts.get(type);
		if (layout == null) {
			layout = HeapLayout.of(type, this.format.mapper());
			this.layouts.put(type, layout);
		}
		return layout;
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
