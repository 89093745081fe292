package io.rpcnet.internal.codec;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JavaType;

import io.rpcnet.internal.cbor.UnusualCborException;
import io.rpcnet.internal.codec.HeapLayout.Kind;
import io.rpcnet.internal.settings.HeapReferences;

/**
 * Adds up the {@link DecodedSize} of one payload, from its tokens and the
 * {@link HeapLayout} of their declared types. Each method for a value starts at its first
 * token, and moves to the token after it.
 */
final class SizeScan {

	/** A string or a number of an untyped value. */
	private static final int SCALAR = 16 + 2 * HeapReferences.BYTES;

	/** The array of a string, without the characters. */
	private static final int TEXT = 18;

	/** Shorter strings need no buffers worth counting. */
	static final int LONG_TEXT = 64 * 1024;

	/** What Jackson needs to create a string that is not ASCII. */
	static final int MOST_COPIES = 6;

	/** Up to this part of the limit, a string is assumed not to be ASCII. */
	private static final int SMALL_STRING_PART = 32;

	private static final int REMEMBERED_KEYS = 256;

	private final JacksonCodec codec;

	private final Tokens tokens;

	private final long limit;

	/** Recent keys of maps, or null if the decoder creates a string for each key. */
	private final String @Nullable [] keys;

	private long retained;

	/** The largest buffer in which a value is collected. */
	private long buffer;

	private boolean parsedTwice;

	private SizeScan(JacksonCodec codec, Tokens tokens, long limit, boolean sharesKeys) {
		this.codec = codec;
		this.tokens = tokens;
		this.limit = limit;
		this.keys = sharesKeys ? new String[REMEMBERED_KEYS] : null;
	}

	/** Estimate a payload that Jackson decodes. */
	static DecodedSize ofJackson(JacksonCodec codec, ByteBuf data, long limit) {
		return withParser(codec, data.slice(), limit, true);
	}

	/** Estimate a payload that a shape decodes, unless it is unusual. */
	static DecodedSize ofShape(JacksonCodec codec, ByteBuf data, long limit) {
		try {
			SizeScan scan = new SizeScan(codec, new CborTokens(data, limit / SMALL_STRING_PART), limit, true);
			scan.payload();
			return scan.size(data);
		}
		catch (UnusualCborException ex) {
			return withParser(codec, data.slice(), limit, false);
		}
	}

	private static DecodedSize withParser(JacksonCodec codec, ByteBuf data, long limit, boolean sharesKeys) {
		SizeScan scan = null;
		try (JsonParser parser = codec.format.scanningParser(data)) {
			scan = new SizeScan(codec, new ParserTokens(parser, data), limit, sharesKeys);
			scan.payload();
		}
		// Jackson also throws exceptions of other types for unexpected input
		catch (RuntimeException ex) {
			// Decoding fails at the same place, and reports the defect
		}
		return (scan != null) ? scan.size(data) : new DecodedSize(0, data.readableBytes());
	}

	private void payload() {
		if (this.tokens.next() == JsonToken.START_ARRAY && this.codec instanceof JacksonArrayCodec) {
			this.tokens.next();
			this.codec.types.forEach(this::value);
		}
		else {
			value(this.codec.types.get(0));
		}
	}

	private DecodedSize size(ByteBuf data) {
		long copies = this.parsedTwice ? 1 + MOST_COPIES : 1;
		return new DecodedSize(this.retained, this.retained + copies * data.readableBytes() + this.buffer);
	}

	private boolean hasValue() {
		JsonToken token = this.tokens.current();
		return token != null && !token.isStructEnd() && this.retained <= this.limit;
	}

	private void value(JavaType type) {
		if (hasValue()) {
			value(type, this.codec.layout(type));
		}
	}

	private void value(JavaType type, HeapLayout layout) {
		JsonToken token = this.tokens.current();
		this.parsedTwice |= layout.kind() == Kind.MESSAGE;
		if (layout.kind() == Kind.REFERENCE) {
			this.retained += (token != JsonToken.VALUE_NULL) ? layout.instance() : 0;
			value(layout.content());
		}
		else if (token == JsonToken.START_ARRAY) {
			elements((layout.kind() == Kind.SEQUENCE) ? layout : HeapLayout.list(wrapped(layout)));
		}
		else if (token == JsonToken.START_OBJECT) {
			boolean declared = layout.kind() == Kind.MAP || layout.kind() == Kind.BEAN || layout.kind() == Kind.MESSAGE;
			entries(declared ? layout : HeapLayout.map(wrapped(layout)), type.getKeyType());
		}
		else if (token == JsonToken.VALUE_STRING || token == JsonToken.VALUE_EMBEDDED_OBJECT) {
			text(layout);
		}
		else {
			this.retained += (token != null && token.isNumeric()) ? number(layout) : 0;
			this.tokens.next();
		}
	}

	/** Count an object that is created from a list or a map, and return their content. */
	private JavaType wrapped(HeapLayout layout) {
		this.retained += layout.instance();
		return layout.content();
	}

	private void elements(HeapLayout layout) {
		long count = 0;
		HeapLayout element = this.codec.layout(layout.content());
		this.retained += layout.instance();
		for (this.tokens.next(); hasValue(); count++) {
			this.retained += layout.slot() + ((count == 0) ? layout.table() : 0);
			value(layout.content(), element);
		}
		// An array is copied when it grows. The entries of a set are not
		this.buffer = Math.max(this.buffer, count * Math.min(layout.slot(), Long.BYTES));
		this.tokens.next();
	}

	private void entries(HeapLayout layout, @Nullable JavaType keyType) {
		this.retained += layout.instance();
		this.tokens.next();
		this.retained += hasValue() ? layout.table() : 0;
		long replaced = 0;
		while (hasValue()) {
			String name = this.tokens.name();
			JavaType property = layout.properties().get(name);
			JsonToken token = this.tokens.next();
			if (property != null) {
				replaced |= layout.defaults().bit(name);
				value(property);
			}
			else if (layout.slot() == 0 && token != null && token.isScalarValue()) {
				// A type name, or a field of a newer sender
				value(this.codec.format.mapper().constructType(int.class));
			}
			else {
				this.retained += layout.slot() + key(name, keyType);
				value(layout.content());
			}
		}
		this.retained += layout.defaults().retained(replaced);
		this.tokens.next();
	}

	private long key(String name, @Nullable JavaType type) {
		if (type != null && !type.isTypeOrSuperTypeOf(String.class)) {
			return text(this.codec.layout(type), name.length());
		}
		if (this.keys != null) {
			int index = Math.floorMod(name.hashCode(), REMEMBERED_KEYS);
			// Only the same instance shows that the parser shares the key
			if (this.keys[index] == name) {
				return 0;
			}
			this.keys[index] = name;
		}
		return SCALAR + TEXT + name.length();
	}

	private long number(HeapLayout layout) {
		boolean untyped = layout.kind() == Kind.UNTYPED;
		boolean cached = (layout.kind() == Kind.INTEGER || (untyped && layout.instance() == 0))
				&& this.tokens.isCachedInteger();
		return cached ? 0 : untyped ? SCALAR : layout.instance();
	}

	private void text(HeapLayout layout) {
		long length = this.tokens
			.skipString(this.tokens.current() == JsonToken.VALUE_EMBEDDED_OBJECT || layout.kind() == Kind.SEQUENCE);
		this.retained += text(layout, length);
		if (length > LONG_TEXT) {
			this.buffer = Math.max(this.buffer, length * this.tokens.copies());
		}
	}

	private static long text(HeapLayout layout, long length) {
		return layout.instance() + switch (layout.kind()) {
			case CONSTANT, INTEGER, FLAT -> 0;
			case SEQUENCE -> length;
			case UNTYPED -> SCALAR + TEXT + length;
			default -> TEXT + length;
		};
	}

}
