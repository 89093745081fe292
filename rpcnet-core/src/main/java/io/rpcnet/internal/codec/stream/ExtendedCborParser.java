package io.rpcnet.internal.codec.stream;

import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.sym.ByteQuadsCanonicalizer;

import io.rpcnet.internal.shaded.cbor.CBORParser;

/**
 * Reads the forms of other languages that Jackson would misread. A tagged time, day or
 * UUID becomes the string that RpcNet would send, so that each type reads it as in JSON,
 * even from buffered content.
 *
 * @see "RFC 8949, sections 3.4.2 and 4.2.2, and RFC 8943"
 */
class ExtendedCborParser extends CBORParser {

	/** A float keeps a decimal of this many digits, with few exceptions. */
	private static final int KEPT_BY_FLOAT = 7;

	/** The shortest text of a float has at most this many digits. */
	private static final int TEXT_OF_FLOAT = 9;

	private static final int KEPT_BY_DOUBLE = 15;

	private static final int NANO_DIGITS = 9;

	/** The low bits of the head of a 64-bit integer. */
	private static final int EIGHT_BYTES = 27;

	ExtendedCborParser(ObjectReadContext context, IOContext io, int features, int cborFeatures,
			ByteQuadsCanonicalizer names, @Nullable InputStream in, byte[] buffer, int start, int end) {
		super(context, io, features, cborFeatures, names, in, buffer, start, end, in != null);
	}

	@Override
	public @Nullable JsonToken nextToken() {
		JsonToken token = super.nextToken();
		if (token == null || this._tagValues.isEmpty()) {
			return token;
		}
		if (token.isNumeric() && isTime()) {
			return replace(time(getDecimalValue()));
		}
		if (token == JsonToken.VALUE_EMBEDDED_OBJECT && this._tagValues.contains(CborTags.UUID)
				&& getEmbeddedObject() instanceof byte[] bytes && bytes.length == 2 * Long.BYTES) {
			ByteBuffer halves = ByteBuffer.wrap(bytes);
			return replace(new UUID(halves.getLong(), halves.getLong()).toString());
		}
		return token;
	}

	@Override
	protected String _numberToName(int head, boolean negative, TagList tags) {
		String number = super._numberToName(head, negative, tags);
		if ((head & 0x1F) == EIGHT_BYTES && negative != number.startsWith("-")) {
			// Jackson lets a long overflow
			number = new BigInteger(number).add(BigInteger.valueOf(negative ? -1 : 1).shiftLeft(Long.SIZE)).toString();
		}
		return (isTime() && !tags.contains(CborTags.STRING_REFERENCE)) ? time(new BigDecimal(number)) : number;
	}

	// Jackson reads it as a number
	@Override
	public JsonToken _decodeSimpleValue(int lowBits, int head) {
		throw _constructReadException("A simple value other than true, false and null is not supported");
	}

	private boolean isTime() {
		return this._tagValues.contains(CborTags.EPOCH_SECONDS) || this._tagValues.contains(CborTags.EPOCH_DAYS);
	}

	private String time(BigDecimal count) {
		if (this._tagValues.contains(CborTags.EPOCH_DAYS)) {
			return LocalDate.ofEpochDay(count.longValueExact()).toString();
		}
		BigDecimal seconds = count.setScale(0, RoundingMode.FLOOR);
		long nanos = count.subtract(seconds).movePointRight(NANO_DIGITS).longValue();
		// The local offset is unknown (RFC 3339, section 4.3). With Z, Jackson
		// would accept the time as a LocalDateTime
		return Instant.ofEpochSecond(seconds.longValueExact(), nanos).toString().replace("Z", "-00:00");
	}

	private JsonToken replace(String text) {
		this._numTypesValid = NR_UNKNOWN;
		this._sharedString = text;
		return _updateToken(JsonToken.VALUE_STRING);
	}

	// Jackson also creates a BigDecimal from this text
	@Override
	public @Nullable String getString() {
		return (getNumberTypeFP() == NumberTypeFP.FLOAT32 && !isNaN()) ? text(this._numberFloat) : super.getString();
	}

	/**
	 * Return the decimal that a float stands for. Other languages send a float if it is
	 * exact, such as 2500000.75, which Java prints as 2500000.8. Java sends the same
	 * bytes for a rounded decimal, such as 19.99f, which shows in the many digits of its
	 * exact value. Only other languages send 16 bits.
	 */
	private String text(float number) {
		String shortest = Float.toString(number);
		BigDecimal rounded = new BigDecimal(shortest).stripTrailingZeros();
		BigDecimal exact = new BigDecimal(number);
		boolean half = this._currInputProcessed + this._inputPtr - this._tokenInputTotal <= Float.BYTES;
		int digits = (rounded.precision() <= KEPT_BY_FLOAT) ? TEXT_OF_FLOAT : KEPT_BY_DOUBLE;
		boolean meant = half || exact.stripTrailingZeros().precision() <= digits;
		return (meant && exact.compareTo(rounded) != 0) ? exact.toString() : shortest;
	}

}
