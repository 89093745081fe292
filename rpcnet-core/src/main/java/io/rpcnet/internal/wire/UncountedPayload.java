package io.rpcnet.internal.wire;

import io.rsocket.Payload;

/**
 * A payload without reference counting: the garbage collector frees its buffers.
 * Releasing it does nothing, unless the implementation specifies otherwise.
 */
public interface UncountedPayload extends BufferPayload {

	@Override
	default int refCnt() {
		return 1;
	}

	@Override
	default Payload retain() {
		return this;
	}

	@Override
	default Payload retain(int increment) {
		return retain();
	}

	@Override
	default boolean release() {
		return false;
	}

	@Override
	default boolean release(int decrement) {
		return release();
	}

}
