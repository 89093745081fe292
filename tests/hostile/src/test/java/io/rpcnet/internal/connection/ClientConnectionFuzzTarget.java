package io.rpcnet.internal.connection;

import java.time.Duration;

import reactor.test.scheduler.VirtualTimeScheduler;

import io.rpcnet.fuzz.Cost;
import io.rpcnet.fuzz.FuzzTarget;
import io.rpcnet.fuzz.LogWatch;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.wire.WireErrors;
import io.rpcnet.transport.FuzzedCalls;

/**
 * Fuzzes a client that has open calls of every kind. The input is what the server sends.
 */
public final class ClientConnectionFuzzTarget {

	private static final int SIZE = 3000;

	private static final LogWatch log = LogWatch.begin();

	private static final RpcConnectionFactory factory = factory();

	private ClientConnectionFuzzTarget() {
	}

	private static RpcConnectionFactory factory() {
		VirtualTimeScheduler.getOrSet();
		return TestConnections.factory(() -> {
			throw new IllegalStateException("The connection is there");
		}, () -> null, PayloadCodecs.CBOR, Duration.ofSeconds(5), Duration.ofSeconds(15), 16 * 1024);
	}

	/**
	 * Load all classes before the first input is timed.
	 */
	public static void fuzzerInitialize() {
		FuzzTarget.CLIENT_CONNECTION.replay();
	}

	/**
	 * Process an input.
	 * @param input the input in the format of {@link FuzzedChannel}
	 */
	public static void fuzzerTestOneInput(byte[] input) {
		FuzzedCalls calls = new FuzzedCalls(SIZE);
		Cost.check(input, () -> {
			try (FuzzedChannel channel = new FuzzedChannel(FrameLimits.ofClient(4096, 16 * 1024, 8))) {
				factory.setUp(channel.connection(), PayloadCodecs.CBOR, null)
					.subscribe(calls::start, (failure) -> WireErrors.decode(failure, "id", true));
				channel.feed(input);
			}
			log.check();
		});
		if (calls.open() != 0) {
			throw new AssertionError("The connection is gone, and %d calls still wait".formatted(calls.open()));
		}
	}

}
