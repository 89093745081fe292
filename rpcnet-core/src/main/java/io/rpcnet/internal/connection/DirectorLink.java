package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.rsocket.RSocketErrorException;
import io.rsocket.exceptions.Exceptions;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.SetupFrameCodec;
import io.rsocket.transport.ServerTransport;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.connection.control.ControlFrames;
import io.rpcnet.internal.connection.control.DrainNotice;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.OwnedPayload;
import io.rpcnet.internal.wire.RemoteFailure;

/**
 * One connection of an attached worker. The worker introduces itself, and serves the
 * connection once the director has confirmed. {@link WorkerLink} is the director's side.
 * Thread-safe.
 */
final class DirectorLink {

	/**
	 * A link that is unresponsive for longer has broken: see
	 * {@link UnresponsivePeerDetector}.
	 */
	private static final int UNRESPONSIVE_CHECKS = 12;

	private static final int KEEPALIVE_MILLIS = 20_000;

	private static final int LIFETIME_MILLIS = 90_000;

	/** The time for a director to start using the successor of a link. */
	private static final Duration HANDOVER = Duration.ofSeconds(6);

	private final FrameConnection connection;

	private final ServerTransport.ConnectionAcceptor acceptor;

	private final DirectorLinks links;

	private final boolean hostVerified;

	/** What the director has announced last, or null until it has confirmed. */
	private volatile Attachment.@Nullable Confirmation confirmation;

	private volatile boolean expiring;

	private byte[] description;

	private int unresponsiveChecks;

	private DirectorLink(FrameConnection connection, ServerTransport.ConnectionAcceptor acceptor, DirectorLinks links,
			boolean hostVerified, byte[] description) {
		this.connection = connection;
		this.acceptor = acceptor;
		this.links = links;
		this.hostVerified = hostVerified;
		this.description = description;
	}

	/**
	 * Ask the director at the other end of a new connection to attach this worker.
	 * @param acceptor receives the connection if the director agrees
	 * @param links receives the events of this link, on its event loop
	 */
	static DirectorLink open(FrameConnection connection, Attachment request, AttachedRpcServer.Settings settings,
			ServerTransport.ConnectionAcceptor acceptor, DirectorLinks links) {
		DirectorLink link = new DirectorLink(connection, acceptor, links, settings.verifiesHost(), request.node());
		connection.precede(new FirstFrame(link::isRejection));
		connection.sendFrame(0,
				SetupFrameCodec.encode(connection.alloc(), false, KEEPALIVE_MILLIS, LIFETIME_MILLIS,
						CallMetadata.COMPOSITE_MIME_TYPE, settings.dataMimeType(),
						OwnedPayload.of(Unpooled.EMPTY_BUFFER, request.encode())));
		connection.timer().schedule(link::closeIfUnconfirmed, settings.limits().setupTimeout().toNanos());
		return link;
	}

	private void closeIfUnconfirmed() {
		if (this.confirmation == null) {
			this.links.rejected(this,
					"it has not responded. Check that 'rpcnet.node.attach-to' specifies its RPC port, not the "
							+ "gossip port");
			this.connection.dispose();
		}
	}

	private boolean isRejection(ChannelHandlerContext context, ByteBuf frame) {
		Attachment.Confirmation response = Attachment.Confirmation.read(frame);
		if (response != null) {
			serve(response,
					ConnectionOpening.peer(context.channel()).asDirector(this.hostVerified, response.hasIssuer()));
			return false;
		}
		if (FrameHeaderCodec.frameType(frame) == FrameType.ERROR) {
			if (Attachment.KNOWN.equals(ErrorFrameCodec.dataUtf8(frame))) {
				this.links.redundant();
			}
			else if (Exceptions.from(0, frame) instanceof RSocketErrorException rejection) {
				this.links.rejected(this, RemoteFailure.of(rejection).message());
			}
		}
		context.close();
		return true;
	}

	private void serve(Attachment.Confirmation response, RpcPeer director) {
		this.confirmation = response;
		ControlFrames.onPush(this.connection, (notice) -> received(response.director(), notice));
		this.acceptor.apply(this.connection)
			.contextWrite((reactor) -> reactor.put(RpcPeer.class, director)
				.put(FrameConnection.class, this.connection)
				.put(DirectorLink.class, this))
			.subscribe(null, (failure) -> this.connection.dispose());
		UnresponsivePeerDetector.start(this.connection, this::checkResponsiveness);
		this.links.confirmed(this);
	}

	private void received(String director, ByteBuf notice) {
		Attachment.Confirmation changed = Attachment.Confirmation.decode(notice);
		if (changed != null && changed.director().equals(director)) {
			this.confirmation = changed;
			this.links.changed();
		}
		else if (DrainNotice.isExpiry(notice)) {
			expire();
		}
	}

	// Closed early, so that another link can be opened as soon as the network is back
	private boolean checkResponsiveness(boolean doubtful, boolean unresponsive) {
		this.unresponsiveChecks = unresponsive ? this.unresponsiveChecks + 1 : 0;
		if (this.unresponsiveChecks >= UNRESPONSIVE_CHECKS) {
			this.connection.abort();
		}
		return this.unresponsiveChecks < UNRESPONSIVE_CHECKS;
	}

	/**
	 * Have this link replaced. It is used until its successor is open. Return true,
	 * because a worker can always try to open one.
	 */
	boolean expire() {
		if (!this.expiring) {
			this.expiring = true;
			this.links.changed();
		}
		return true;
	}

	boolean isExpiring() {
		return this.expiring;
	}

	boolean isConfirmed() {
		return this.confirmation != null;
	}

	/**
	 * Let the director close this link after its last call, because the successor is
	 * open. It does so anyway, unless a new name in the certificate has made the
	 * successor another worker's.
	 */
	void retire() {
		this.connection.timer()
			.schedule(() -> ControlFrames.push(this.connection, DrainNotice.encodeExpiry()), HANDOVER.toNanos());
	}

	/** Send the description of this worker, if the director has another one. */
	synchronized void describe(byte[] current) {
		if (isConfirmed() && !Arrays.equals(current, this.description)) {
			this.description = current;
			ControlFrames.push(this.connection, Attachment.encodeDescription(current));
		}
	}

	/** Return what the director has announced last. Only valid once it has confirmed. */
	Attachment.Confirmation confirmation() {
		return Objects.requireNonNull(this.confirmation);
	}

	FrameConnection connection() {
		return this.connection;
	}

}
