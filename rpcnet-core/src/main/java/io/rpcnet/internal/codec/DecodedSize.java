package io.rpcnet.internal.codec;

import io.netty.buffer.ByteBuf;

import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.cbor.CborValueCodec;

/**
 * An estimate of how much heap a payload takes when it is decoded, in bytes.
 *
 * @param retained the decoded values
 * @param peak the most while it is decoded: the values, the payload and buffers
 */
public record DecodedSize(long retained, long peak) {

	/** Return whether the payloads of a codec can be estimated. */
	public static boolean supports(ValueCodec codec) {
		return codec instanceof JacksonCodec || codec instanceof CborValueCodec
				|| (codec instanceof Estimator own && own.canEstimate());
	}

	/**
	 * Estimate a payload without creating its values. Of a malformed payload, the part up
	 * to the defect counts.
	 * @param codec a {@link #supports supported} codec
	 * @param limit the retained size above which the rest of the payload is ignored
	 */
	public static DecodedSize of(ValueCodec codec, ByteBuf data, long limit) {
		if (codec instanceof Estimator own) {
			return own.estimate(data, limit);
		}
		if (codec instanceof CborValueCodec cbor) {
			return new SizeScan((JacksonCodec) cbor.jackson(), data, limit, !cbor.readsItself(data)).run();
		}
		return new SizeScan((JacksonCodec) codec, data, limit, true).run();
	}

	/** A codec that does not use Jackson, and estimates its payloads itself. */
	interface Estimator {

		boolean canEstimate();

		DecodedSize estimate(ByteBuf data, long limit);

	}

}
