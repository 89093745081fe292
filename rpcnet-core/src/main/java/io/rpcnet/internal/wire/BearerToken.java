package io.rpcnet.internal.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.zip.CRC32C;

import io.netty.buffer.ByteBuf;
import io.rsocket.metadata.WellKnownAuthType;

/**
 * A bearer token that authenticates the caller of a connection or of a request.
 * {@link #toString()} does not reveal it.
 *
 * @see "RSocket extensions: Authentication"
 */
public final class BearerToken implements Comparable<BearerToken> {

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

	private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

	private final byte[] text;

	/** Zero until it is needed. A race is harmless. */
	private int hash;

	private BearerToken(byte[] text) {
		this.text = text;
	}

	/**
	 * Create a token.
	 * @param text the token as ASCII text; empty for {@link #NOBODY}
	 * @return the token
	 */
	public static BearerToken of(String text) {
		// This charset is a plain copy, whereas US_ASCII checks each character
		return text.isEmpty() ? NOBODY : new BearerToken(text.getBytes(StandardCharsets.ISO_8859_1));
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

	/** Return a hash for which no peer can create collisions. */
	public ByteBuffer sha256() {
		try {
			return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(this.text));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("This JDK does not support SHA-256", ex);
		}
	}

	/**
	 * Compare in a time that does not depend on where the tokens differ.
	 */
	@Override
	public boolean equals(Object other) {
		return this == other || (other instanceof BearerToken token && this.text.length > 0
				&& this.text.length == token.text.length && difference(this.text, token.text) == 0);
	}

	// MessageDigest.isEqual compares single bytes, which takes a microsecond for a JWT
	private static long difference(byte[] one, byte[] other) {
		long difference = 0;
		int index = 0;
		for (; index <= one.length - Long.BYTES; index += Long.BYTES) {
			difference |= (long) LONGS.get(one, index) ^ (long) LONGS.get(other, index);
		}
		for (; index < one.length; index++) {
			difference |= one[index] ^ other[index];
		}
		return difference;
	}

	/**
	 * Return a checksum, which processors compute quickly. Collisions are easy to create.
	 */
	@Override
	public int hashCode() {
		int known = this.hash;
		if (known == 0) {
			CRC32C checksum = new CRC32C();
			checksum.update(this.text);
			known = (int) checksum.getValue();
			this.hash = known;
		}
		return known;
	}

	/**
	 * Order tokens, so that a hash table finds a key quickly even among many colliding
	 * ones. The time depends on the content: use {@link #equals} to check a token.
	 */
	@Override
	public int compareTo(BearerToken other) {
		return Arrays.compare(this.text, other.text);
	}

	@Override
	public String toString() {
		return "BearerToken";
	}

}
