package io.rpcnet.internal.frame;

import io.netty.buffer.ByteBuf;
import io.rsocket.RSocketErrorException;
import io.rsocket.exceptions.InvalidSetupException;
import io.rsocket.exceptions.RejectedSetupException;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Checks SETUP against {@link FrameLimits}.
 *
 * @param limits the limits
 * @see "RSocket protocol 1.0, SETUP Frame"
 */
record SetupLimits(FrameLimits limits) {

	private static final int VERSION_BYTES = Integer.BYTES;

	private static final int KEEPALIVE_POSITION = FrameShape.HEADER + VERSION_BYTES;

	private static final int LIFETIME_POSITION = KEEPALIVE_POSITION + Integer.BYTES;

	/**
	 * In milliseconds. rsocket-java sends KEEPALIVE as often as the peer announces to.
	 */
	private static final int SHORTEST_KEEPALIVE = 1000;

	/**
	 * Check SETUP, and raise a very short KEEPALIVE interval in it.
	 * @param frame a complete frame
	 * @return why it is rejected, or null if it is accepted
	 */
	@Nullable RSocketErrorException check(ByteBuf frame, int flags) {
		int start = frame.readerIndex();
		int interval = frame.getInt(start + KEEPALIVE_POSITION);
		if (interval <= 0 || frame.getInt(start + LIFETIME_POSITION) <= 0) {
			return new InvalidSetupException(WireErrors.data(new RpcException(RpcStatus.INVALID_ARGUMENT,
					"SETUP specifies no keepalive: interval and max lifetime must be at least 1 ms."), null));
		}
		frame.setInt(start + KEEPALIVE_POSITION, Math.max(interval, SHORTEST_KEEPALIVE));
		boolean tooLong = FrameShape.setupBodyLength(frame, flags) > this.limits.maxMetadata();
		return tooLong ? new RejectedSetupException(WireErrors.data(this.limits.tooMuchMetadata("SETUP"), null)) : null;
	}

}
