package io.rpcnet.internal.connection;

import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import org.slf4j.Logger;

import io.rpcnet.internal.log.WarningThrottle;

/**
 * Limits the open connections of a listener. Thread-safe.
 * <p>
 * At the limit, a new connection replaces the oldest one whose TLS handshake has not
 * ended: peers without a valid certificate must not keep out those that have one.
 */
final class ConnectionAdmission {

	private final int max;

	private final WarningThrottle warnings;

	private final WarningThrottle rejections;

	private final AtomicInteger open = new AtomicInteger();

	/** Connections whose TLS handshake has not ended, the oldest first. */
	private final ConcurrentNavigableMap<Long, Channel> handshaking = new ConcurrentSkipListMap<>();

	private final AtomicLong handshakes = new AtomicLong();

	/**
	 * Create the limit.
	 * @param max the highest number of open connections
	 * @param logger logs connections that are closed because of the limit
	 * @param rejections logs connections that are closed because of their peer
	 */
	ConnectionAdmission(int max, Logger logger, WarningThrottle rejections) {
		this.max = max;
		this.warnings = new WarningThrottle(logger);
		this.rejections = rejections;
	}

	/**
	 * Count a new connection. Return false if it must be closed.
	 */
	boolean admit(Channel channel) {
		channel.closeFuture().addListener((closed) -> this.open.decrementAndGet());
		if (this.open.incrementAndGet() <= this.max || closeOldestHandshake()) {
			return true;
		}
		this.warnings.warn("Closing the connection from {}: {}", channel.remoteAddress(),
				"%d connections are open, the limit set by 'rpcnet.server.max-connections'".formatted(this.max));
		return false;
	}

	private boolean closeOldestHandshake() {
		Map.Entry<Long, Channel> oldest = this.handshaking.pollFirstEntry();
		if (oldest == null) {
			return false;
		}
		this.rejections.warn("Closing the connection with {}: {}", oldest.getValue().remoteAddress(),
				"no TLS handshake yet, and %d connections are open, the limit set by 'rpcnet.server.max-connections'"
					.formatted(this.max));
		oldest.getValue().close();
		return true;
	}

	/**
	 * Let other connections replace this one until its TLS handshake has ended.
	 */
	void awaitHandshake(Channel channel, SslHandler handler) {
		long number = this.handshakes.incrementAndGet();
		this.handshaking.put(number, channel);
		handler.handshakeFuture().addListener((done) -> this.handshaking.remove(number));
		channel.closeFuture().addListener((closed) -> this.handshaking.remove(number));
	}

}
