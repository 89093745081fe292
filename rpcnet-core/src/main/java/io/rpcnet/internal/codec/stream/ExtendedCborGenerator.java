package io.rpcnet.internal.codec.stream;

import java.io.OutputStream;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.io.SerializedString;

import io.rpcnet.internal.cbor.Utf8;
import io.rpcnet.internal.shaded.cbor.CBORGenerator;
import io.rpcnet.internal.shaded.cbor.CBORWriteContext;

/**
 * A generator that can write one integer with eight bytes, which Jackson can do only for
 * all integers of a payload. It can also write parts of a payload that others write.
 * <p>
 * It writes each string in one piece. Jackson writes a long one in chunks, without its
 * total length. That is valid CBOR, but many other libraries cannot read it.
 */
public final class ExtendedCborGenerator extends CBORGenerator {

	private static final byte UNSIGNED = 0x1B;

	private static final byte NEGATIVE = 0x3B;

	private static final int LONGEST_OF_JACKSON = 3996;

	private final CBORWriteContext root = this._streamWriteContext;

	private final Surroundings surroundings = new Surroundings();

	private CBORWriteContext part = this.root;

	ExtendedCborGenerator(ObjectWriteContext context, IOContext io, int features, int cborFeatures, OutputStream out) {
		super(context, io, features, cborFeatures, out);
	}

	@Override
	public JsonGenerator writeString(@Nullable String text) {
		if (text == null || text.length() <= LONGEST_OF_JACKSON) {
			return super.writeString(text);
		}
		byte[] utf8 = Utf8.encode(text);
		return writeUTF8String(utf8, 0, utf8.length);
	}

	@Override
	public JsonGenerator writeString(char[] text, int offset, int length) {
		return (length > LONGEST_OF_JACKSON) ? writeString(new String(text, offset, length))
				: super.writeString(text, offset, length);
	}

	@Override
	public JsonGenerator writeName(String name) {
		return (name.length() > LONGEST_OF_JACKSON) ? writeName(new SerializedString(Utf8.wellFormed(name)))
				: super.writeName(name);
	}

	/** See RFC 8949, section 3.1. */
	public void writeWide(long value) {
		_verifyValueWrite("write number");
		writeRaw((value < 0) ? NEGATIVE : UNSIGNED);
		long argument = (value < 0) ? ~value : value;
		for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
			writeRaw((byte) (argument >> shift));
		}
	}

	/**
	 * Begin a part.
	 * @param depth how many arrays and maps are open
	 * @param owner the object whose properties follow, or null if one value follows
	 */
	public void beginPart(int depth, @Nullable Object owner) {
		int invented = (owner != null) ? depth - 1 : depth;
		CBORWriteContext context = this.root;
		for (int i = 0; i < invented; i++) {
			context = context.createChildArrayContext(null);
		}
		this.surroundings.invent(invented);
		this.part = (owner != null) ? context.createChildObjectContext(owner) : context;
		this._streamWriteContext = this.part;
	}

	/** Pass on a part, and return whether it is what a whole payload would contain. */
	public boolean endPart() {
		boolean complete = this._streamWriteContext == this.part && !this.part.hasCurrentName()
				&& (!this.part.inArray() || this.part.getEntryCount() == 1);
		this._streamWriteContext = this.root;
		_flushBuffer();
		return complete && !this.surroundings.areSeen();
	}

	/** Drop what has not been passed on. */
	public void discard() {
		this._outputTail = 0;
		this._streamWriteContext = this.root;
	}

	@Override
	public TokenStreamContext streamWriteContext() {
		return this.surroundings.view(this._streamWriteContext);
	}

	@Override
	public @Nullable Object currentValue() {
		return this.surroundings.show(this._streamWriteContext).currentValue();
	}

}
