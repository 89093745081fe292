package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.wire.CallerIntroduction;

/**
 * Opens connections as a client outside of clusters does.
 */
public final class TestConnections {

	private TestConnections() {
	}

	/**
	 * Create a factory.
	 * @param maxPayloadSize the largest payload accepted from a server, in bytes
	 */
	public static RpcConnectionFactory factory(Supplier<EventLoops> loops, Supplier<@Nullable TlsContext> tls,
			String dataMimeType, Duration keepaliveInterval, Duration keepaliveMaxLifetime, int maxPayloadSize) {
		return new RpcConnectionFactory(loops, tls, dataMimeType, keepaliveInterval, keepaliveMaxLifetime,
				RpcConnectionFactory.clientLimits(maxPayloadSize), () -> CallerIntroduction.EXTERNAL);
	}

}
