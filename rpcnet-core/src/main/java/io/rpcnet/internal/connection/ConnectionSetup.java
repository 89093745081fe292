package io.rpcnet.internal.connection;

import io.rsocket.Closeable;
import io.rsocket.ConnectionSetupPayload;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketServer;
import io.rsocket.transport.ServerTransport;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.connection.control.ControlFrames;
import io.rpcnet.internal.connection.control.DirectorNotices;
import io.rpcnet.internal.connection.control.DrainNotice;
import io.rpcnet.internal.connection.control.DrainNotices;
import io.rpcnet.internal.connection.control.ReadinessNotices;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.RequestResponseResponder;
import io.rpcnet.internal.wire.FramePayloads;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.internal.wire.ServerInstance;

/**
 * Prepares a connection for calls when its SETUP frame has been received and accepted.
 * Registers it for notices, and starts its maximum age.
 *
 * @param acceptor accepts or rejects the connection
 * @param limits the limits of the listener's connections
 * @param notices sends drain notices to the clients that accept them
 * @param readiness sends readiness notices to the clients that ask for them
 * @param directors announces the directors, or null if this node is not a director
 */
record ConnectionSetup(ConnectionAcceptor acceptor, ListenerLimits limits, DrainNotices notices,
		ReadinessNotices readiness, @Nullable DirectorNotices directors) {

	<T extends Closeable> Mono<T> bind(ServerTransport<T> transport) {
		// For each start, so that processes that are restored from one checkpoint differ
		ServerInstance instance = ServerInstance.random();
		this.readiness.setInstance(instance);
		return RSocketServer.create((setup, client) -> accept(setup, instance))
			.fragment(this.limits.frames().fragmentSize())
			.maxInboundPayloadSize(this.limits.frames().maxReassembled())
			// Must not race with the timeout of ConnectionOpening
			.maxTimeToFirstFrame(this.limits.setupTimeout().multipliedBy(2))
			.payloadDecoder(FramePayloads.DECODER)
			.bind(transport);
	}

	private Mono<RSocket> accept(ConnectionSetupPayload setup, ServerInstance instance) {
		return Mono.deferContextual((context) -> {
			FrameConnection connection = context.get(FrameConnection.class);
			RpcPeer peer = context.get(RpcPeer.class).over(connection);
			return this.acceptor.accept(setup, peer).map((handler) -> {
				connection.onOneWayDropped((reason) -> this.acceptor.oneWayDropped(peer, reason));
				connection.receipts().start();
				follow(setup, connection, context.getOrDefault(DirectorLink.class, null));
				if (ServerInstance.isRequested(setup.sliceMetadata())) {
					ControlFrames.push(connection, instance.encode());
				}
				return responder(handler, connection);
			});
		});
	}

	private void follow(ConnectionSetupPayload setup, FrameConnection connection, @Nullable DirectorLink link) {
		if (DrainNotice.isRequested(setup.sliceMetadata())) {
			this.notices.add(connection, link != null);
		}
		if (NodeReadiness.isRequested(setup.sliceMetadata())) {
			this.readiness.add(connection, IntendedMemberCheck.decode(setup.sliceMetadata()) != null);
		}
		// After the drain notice, so that no client moves to a director that drains
		if (this.directors != null && DirectorNotices.isRequested(setup.sliceMetadata())) {
			this.directors.add(connection);
		}
		// The side that has opened the connection also opens its successor
		ConnectionEnd.Replacement replacement = (link != null) ? link::expire : () -> this.notices.expire(connection);
		ConnectionEnd end = connection.handler(ConnectionEnd.class);
		connection.execute(() -> end.afterSetup(replacement, this.limits.maxConnectionAge()));
	}

	private RSocket responder(RSocket handler, FrameConnection connection) {
		ResponderRSocket responder = new ResponderRSocket(handler, connection);
		int fragment = this.limits.frames().fragmentSize();
		connection.dispatcher()
			.handleStreams(new RequestResponseResponder(connection.sender(), handler::requestResponse, fragment));
		return responder;
	}

}
