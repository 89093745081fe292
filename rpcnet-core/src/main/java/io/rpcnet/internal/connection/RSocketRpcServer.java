package io.rpcnet.internal.connection;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.Assert;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.connection.control.DirectorNotices;
import io.rpcnet.internal.connection.control.DrainNotices;
import io.rpcnet.internal.connection.control.ReadinessNotices;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.net.AdvertisedAddress;
import io.rpcnet.internal.net.EventLoops;

/**
 * Binds the RPC listener when the application context starts, and closes it when the
 * context stops.
 */
public final class RSocketRpcServer extends AbstractRpcServer<NettyListener> {

	private static final Logger logger = LoggerFactory.getLogger(RSocketRpcServer.class);

	private static final Duration BIND_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration PEER_CLOSE_TIMEOUT = Duration.ofMillis(500);

	private final EventLoops loops;

	private final ListenerSettings settings;

	private final ConnectionSetup setup;

	public RSocketRpcServer(EventLoops loops, ListenerSettings settings, ConnectionAcceptor acceptor,
			DrainNotices notices, ReadinessNotices readiness, @Nullable DirectorNotices directors) {
		this.loops = loops;
		this.settings = settings;
		this.setup = new ConnectionSetup(acceptor, settings.limits(), notices, readiness, directors);
	}

	@Override
	void opened(NettyListener bound) {
		this.settings.onBound().accept(bound.address().getPort());
		if (this.settings.tls() == null && !this.loops.areInMemory()) {
			StartupWarning.PLAINTEXT.report(logger,
					"RPC listener uses plaintext: anyone on the network can read and forge calls. Remove "
							+ "'rpcnet.server.ssl.enabled=false' and set 'rpcnet.server.ssl.bundle'");
		}
		if (this.settings.limits().frames().maxFrame() < FrameLimits.FRAGMENT_SIZE) {
			StartupWarning.FRAME_SIZE.report(logger,
					"Typed clients send frames of up to {} bytes and will be disconnected if a "
							+ "frame exceeds {}. Raise 'rpcnet.server.max-frame-size'",
					FrameLimits.FRAGMENT_SIZE, this.settings.limits().frames().maxFrame());
		}
		AdvertisedAddress.warnIfUnreachable(bound.address().getAddress(), advertisedAddress(), "rpcnet.server");
		logger.info("RPC listener started on {}", advertisedAddress());
	}

	@Override
	NettyListener open() {
		try {
			return bind(this.settings.address());
		}
		catch (RuntimeException ex) {
			if (!(Exceptions.unwrap(ex) instanceof IOException)) {
				throw ex;
			}
			if (this.settings.anyPortWhenTaken()) {
				return bind(new InetSocketAddress(this.settings.address().getAddress(), 0));
			}
			throw cannotBind(ex);
		}
	}

	private NettyListener bind(InetSocketAddress address) {
		return this.setup.bind(new NettyServerTransport(this.loops, address, this.settings))
			.blockOptional(BIND_TIMEOUT)
			.orElseThrow();
	}

	private FailureAnalyzedException cannotBind(RuntimeException failure) {
		InetSocketAddress address = this.settings.address();
		return new FailureAnalyzedException(
				("The RPC listener cannot be bound to %s: port %d is already in use, or "
						+ "the address does not belong to this machine.")
					.formatted(AdvertisedAddress.of(address, null, null), address.getPort()),
				("Stop the process that is listening on port %d, or set 'rpcnet.server.port' "
						+ "(0 selects a free port) or 'rpcnet.server.address'.")
					.formatted(address.getPort()),
				failure);
	}

	@Override
	Mono<Void> close(NettyListener bound) {
		bound.dispose();
		// Clients that were told of a drain close their connections after their last call
		DrainNotices notices = this.setup.notices();
		return notices.lastRequests()
			.then(bound.closeConnections(notices.isDraining() ? PEER_CLOSE_TIMEOUT : Duration.ZERO));
	}

	@Override
	public InetSocketAddress address() {
		return running().address();
	}

	@Override
	public String advertisedAddress() {
		return AdvertisedAddress.of(running().address(), this.settings.advertisedHost(),
				this.settings.advertisedPort());
	}

	private synchronized NettyListener running() {
		NettyListener listener = endpoint();
		Assert.state(listener != null, "The RPC listener is not running");
		Assert.state(!listener.isDisposed(), "The socket of the RPC listener is closed");
		return listener;
	}

}
