package io.rpcnet.internal.codec;

import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

/**
 * Tells BlockHound that {@link RawCodec} may yield the processor while it copies a large
 * payload: BlockHound reports a yield as a blocking call.
 * <p>
 * BlockHound finds this class through {@code META-INF/services}. Without BlockHound,
 * nothing loads it.
 */
public final class RawCodecBlockHoundIntegration implements BlockHoundIntegration {

	@Override
	public void applyTo(BlockHound.Builder builder) {
		builder.allowBlockingCallsInside(RawCodec.class.getName(), "copy");
	}

}
