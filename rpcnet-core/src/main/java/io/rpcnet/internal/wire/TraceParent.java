package io.rpcnet.internal.wire;

import java.util.HexFormat;

import io.netty.buffer.ByteBuf;
import org.springframework.util.Assert;

/**
 * The position of a call in a trace, given by the caller's span.
 *
 * @param traceIdHigh the upper half of the trace id, 0 for ids of 64 bits
 * @param traceIdLow the lower half of the trace id
 * @param spanId the id of the caller's span, never 0 if valid
 * @param flags the trace flags, 0 to 255, or {@link #UNDECIDED}
 * @see "W3C Trace Context, Level 2; Zipkin's B3 propagation"
 */
public record TraceParent(long traceIdHigh, long traceIdLow, long spanId, int flags) {

	/**
	 * The flags of a trace without a sampling decision. Only the B3 format has these.
	 */
	public static final int UNDECIDED = -1;

	/**
	 * The flag of a sampled trace.
	 */
	public static final int SAMPLED = 1;

	/** The size on the wire: version, trace id, span id and flags. */
	static final int BYTES = 1 + 2 * Long.BYTES + Long.BYTES + 1;

	private static final int FLAGS = 0xFF;

	private static final HexFormat hex = HexFormat.of();

	/**
	 * Return whether the trace id and the span id are valid, that is, not zero.
	 * @return whether both are valid
	 */
	public boolean isValid() {
		return (this.traceIdHigh | this.traceIdLow) != 0 && this.spanId != 0;
	}

	/**
	 * Return whether the trace is sampled.
	 * @return false also if there is no decision
	 */
	public boolean isSampled() {
		return this.flags != UNDECIDED && (this.flags & SAMPLED) != 0;
	}

	/**
	 * Return whether the decision is not to sample the trace.
	 * @return false also if there is no decision
	 */
	public boolean isUnsampled() {
		return this.flags != UNDECIDED && (this.flags & SAMPLED) == 0;
	}

	/**
	 * Return the trace id as text.
	 * @return 32 hexadecimal digits
	 */
	public String traceId() {
		return hex.toHexDigits(this.traceIdHigh) + hex.toHexDigits(this.traceIdLow);
	}

	/**
	 * Return the span id as text.
	 * @return 16 hexadecimal digits
	 */
	public String spanIdText() {
		return hex.toHexDigits(this.spanId);
	}

	/**
	 * Create a position in a trace from ids as text.
	 * @param traceId 16 or 32 hexadecimal digits
	 * @param spanId 16 hexadecimal digits
	 * @param flags as for the record
	 * @return the position
	 * @throws IllegalArgumentException if an id is malformed
	 */
	public static TraceParent of(String traceId, String spanId, int flags) {
		int low = traceId.length() - 2 * Long.BYTES;
		Assert.isTrue((low == 0 || low == 2 * Long.BYTES) && spanId.length() == 2 * Long.BYTES,
				"A trace id must have 16 or 32 hexadecimal digits, and a span id 16");
		return new TraceParent((low != 0) ? HexFormat.fromHexDigitsToLong(traceId, 0, low) : 0,
				HexFormat.fromHexDigitsToLong(traceId, low, traceId.length()), HexFormat.fromHexDigitsToLong(spanId),
				flags);
	}

	void write(ByteBuf out) {
		out.writeByte(0).writeLong(this.traceIdHigh).writeLong(this.traceIdLow).writeLong(this.spanId);
		out.writeByte((this.flags != UNDECIDED) ? this.flags & FLAGS : 0);
	}

}
