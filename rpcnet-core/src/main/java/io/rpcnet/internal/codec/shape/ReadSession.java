package io.rpcnet.internal.codec.shape;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ObjectReader;

import io.rpcnet.internal.cbor.CborInput;
import io.rpcnet.internal.cbor.UnusualCborException;
import io.rpcnet.internal.codec.stream.CborTags;
import io.rpcnet.internal.codec.stream.PartialCborParser;

/**
 * Lets Jackson read parts of one value, all with the same context. Not thread-safe.
 */
final class ReadSession implements AutoCloseable {

	private final CborInput in;

	private final PartialCborParser parser;

	private final DeserializationContext context;

	/** Whether the tags of the whole payload have been checked. */
	private boolean checked;

	private boolean closed;

	private ReadSession(ObjectReader reader, CborInput in) {
		this.in = in;
		this.parser = (PartialCborParser) reader.createParser(new PartialCborParser.Input(in.data()));
		this.context = (DeserializationContext) this.parser.objectReadContext();
	}

	/** Return the session of the value that is being read, or null if it has none. */
	static @Nullable ReadSession find(CborInput in) {
		return (in.attachment() instanceof ReadSession session && !session.closed) ? session : null;
	}

	static ReadSession of(ObjectReader reader, CborInput in) {
		ReadSession session = find(in);
		if (session == null) {
			ReadSession previous = (ReadSession) in.attachment();
			session = new ReadSession(reader, in);
			session.checked = previous != null && previous.checked;
			in.attach(session);
		}
		return session;
	}

	DeserializationContext context() {
		return this.context;
	}

	/** Read a value that is not null. */
	@Nullable Object readValue(Part part) {
		begin(0, null);
		UnusualCborException.require(!this.parser.hasToken(JsonToken.VALUE_NULL));
		return end(part.read(this.parser, this.context));
	}

	/**
	 * Read the value of a property.
	 * @param name the length of the name, which has just been read
	 * @param owner the object of the property if it exists yet, or null
	 */
	@Nullable Object readProperty(int name, @Nullable Object owner, Part part) {
		begin(name, owner);
		return end(part.read(this.parser, this.context));
	}

	private void begin(int name, @Nullable Object owner) {
		int start = this.in.position();
		if (!this.checked && !this.in.trySkip()) {
			CborTags.check(this.in.data());
			this.checked = true;
		}
		this.parser.beginPart(start - name, this.in.depth(), name > 0, owner);
		JsonToken first = this.parser.currentToken();
		UnusualCborException.require(first != null && !first.isStructEnd());
	}

	private @Nullable Object end(@Nullable Object value) {
		UnusualCborException.require(this.parser.endPart() && !isMisled());
		this.in.position(this.parser.position());
		return value;
	}

	/** Return whether a deserializer depends on what surrounds its value. */
	boolean isMisled() {
		return this.parser.hasShownSurroundings();
	}

	@Override
	public void close() {
		this.closed = true;
		this.parser.close();
	}

	/** Reads with Jackson, from the first token of a value to the last. */
	interface Part {

		@Nullable Object read(JsonParser parser, DeserializationContext context);

	}

}
