package io.rpcnet.internal.frame;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.netty.buffer.Unpooled;
import io.rsocket.frame.KeepAliveFrameCodec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.rpcnet.internal.wire.FrameAllocator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EarlyKeepalive}.
 */
class EarlyKeepaliveTests {

	@ParameterizedTest
	@CsvSource({ "0, true", "2499, true", "2500, false", "5000, false" })
	void onlyKeepaliveBehindSetupIsEarly(int millis, boolean early) {
		AtomicLong clock = new AtomicLong(Long.MAX_VALUE);
		AtomicBoolean seen = new AtomicBoolean();
		EarlyKeepalive keepalive = new EarlyKeepalive(clock::get);
		keepalive.seen().subscribe(null, null, () -> seen.set(true));
		keepalive.setUp(5000);
		clock.addAndGet(Duration.ofMillis(millis).toNanos());
		keepalive.received(KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, true, 0, Unpooled.EMPTY_BUFFER));
		assertThat(seen.get()).isEqualTo(early);
	}

}
