package io.rpcnet.internal.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.netty.buffer.ByteBuf;
import io.rsocket.metadata.WellKnownAuthType;

/**
 * A bearer token that authenticates the caller of a connection or of a request.
 * {@link #toString()} does not reveal it.
 *
 * @see "RSocket extensions: Authentication"
 */
public final class BearerToken {

	/**
	 * Makes a request anonymous, even if its connection has a token. Sent as
	 * authentication of type {@code anonymous}, not as an empty token: Spring Security
	 * fails requests with an empty token, but ignores unknown types.
	 */
	public static final BearerToken NOBODY = new BearerToken(new byte[0]);

	/**
	 * Stands for authentication of an unsupported type.
	 */
	public static final BearerToken UNKNOWN_TYPE = new BearerToken(new byte[0]);

	private static final int TYPE = CallMetadata.WELL_KNOWN | WellKnownAuthType.BEARER.getIdentifier();

	/** The type's length less one, then the type. */
	private static final byte[] ANONYMOUS = { 8, 'a', 'n', 'o', 'n', 'y', 'm', 'o', 'u', 's' };

	private final byte[] text;

	private BearerToken(byte[] text) {
		this.text = text;
	}

	/**
	 * Create a token.
	 * @param text the token as ASCII text; empty for {@link #NOBODY}
	 * @return the token
	 */
	public static BearerToken of(String text) {
		return text.isEmpty() ? NOBODY : new BearerToken(text.getBytes(StandardCharsets.US_ASCII));
	}

	static BearerToken read(byte[] bytes, int from, int to) {
		if (Arrays.equals(bytes, from, to, ANONYMOUS, 0, ANONYMOUS.length)) {
			return NOBODY;
		}
		if (from == to || (bytes[from] & 0xFF) != TYPE) {
			return UNKNOWN_TYPE;
		}
		return (to - from == 1) ? NOBODY : new BearerToken(Arrays.copyOfRange(bytes, from + 1, to));
	}

	/**
	 * Write the token as an entry of composite metadata.
	 * @param out the buffer to write to
	 */
	public void writeTo(ByteBuf out) {
		out.writeByte(CallMetadata.WELL_KNOWN | CallMetadata.AUTHENTICATION);
		if (this.text.length == 0) {
			out.writeMedium(ANONYMOUS.length).writeBytes(ANONYMOUS);
		}
		else {
			out.writeMedium(1 + this.text.length).writeByte(TYPE).writeBytes(this.text);
		}
	}

	/** Return how many bytes {@link #writeTo} writes. */
	int writtenLength() {
		return 1 + MetadataEntry.LENGTH_BYTES + ((this.text.length == 0) ? ANONYMOUS.length : 1 + this.text.length);
	}

	/**
	 * Return the length of the token.
	 * @return the number of characters
	 */
	public int length() {
		return this.text.length;
	}

	/**
	 * Return the secret token. Never log it.
	 * @return the token as text
	 */
	public String reveal() {
		return new String(this.text, StandardCharsets.ISO_8859_1);
	}

	@Override
	public boolean equals(Object other) {
		return this == other
				|| (other instanceof BearerToken token && this.text.length > 0 && Arrays.equals(this.text, token.text));
	}

	@Override
	public int hashCode() {
		return Arrays.hashCode(this.text);
	}

	@Override
	public String toString() {
		return "BearerToken";
	}

}
