package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import io.rsocket.frame.FrameLengthCodec;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.connection.control.DirectorNotices;
import io.rpcnet.internal.connection.control.DrainNotice;
import io.rpcnet.internal.connection.control.KeepaliveBackup;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.frame.RequestResponseRequester;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.CallerIntroduction;
import io.rpcnet.internal.wire.FramePayloads;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.internal.wire.OwnedPayload;
import io.rpcnet.internal.wire.ServerInstance;

/**
 * Opens RSocket connections to servers.
 *
 * @param loops returns the event loops of the connections
 * @param tls returns the TLS context for a new connection, or null for plain text
 * @param dataMimeType the MIME type of payloads, sent in SETUP
 * @param keepaliveInterval the time between two KEEPALIVE frames
 * @param keepaliveMaxLifetime how long a server may be unresponsive before its connection
 * is closed
 * @param limits the limits of what servers may send
 * @param introduction returns how this node introduces itself on a new connection
 */
public record RpcConnectionFactory(Supplier<EventLoops> loops, Supplier<@Nullable TlsContext> tls, String dataMimeType,
		Duration keepaliveInterval, Duration keepaliveMaxLifetime, FrameLimits limits,
		Supplier<CallerIntroduction> introduction) {

	private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);

	private static final int MAX_FRAGMENTED_RESPONSES = 10_000;

	/**
	 * Return the limits for responses.
	 * @param maxPayloadSize the largest payload accepted from a server, in bytes
	 * @return the limits
	 */
	public static FrameLimits clientLimits(int maxPayloadSize) {
		return FrameLimits.ofClient(FrameLengthCodec.FRAME_LENGTH_MASK, maxPayloadSize, MAX_FRAGMENTED_RESPONSES);
	}

	/**
	 * Open a connection to a node. Its certificate may be for any host.
	 * @param address {@code host:port}, an IPv6 host in brackets
	 * @return the connection, once the server has accepted the certificate and SETUP. An
	 * error if the server rejects, or does not respond within a few seconds
	 * @throws IllegalArgumentException if the address is malformed
	 */
	public Mono<ClientConnection> connect(String address) {
		return connect(address, null);
	}

	/**
	 * Open a connection that only a certain member accepts.
	 * @param member the id of the member, or null for any node
	 * @return as {@link #connect(String)}
	 * @see IntendedMemberCheck
	 */
	public Mono<ClientConnection> connect(String address, @Nullable String member) {
		return connect(address, member, null, null, (names) -> true);
	}

	/**
	 * Open a connection whose server gets the token only if its certificate is trusted.
	 * @param address {@code host:port}, an IPv6 host in brackets
	 * @param member the id of the member that must accept it, or null for any node
	 * @param verifiedHost the name that the server's certificate must be for, or null for
	 * any
	 * @param token the token for calls over this connection that have none of their own,
	 * or null
	 * @param trusted receives the {@link ClientConnection#serverNames names} in the
	 * certificate
	 * @return as {@link #connect(String)}
	 * @see ClientConnection#lacksToken
	 */
	public Mono<ClientConnection> connect(String address, @Nullable String member, @Nullable String verifiedHost,
			@Nullable BearerToken token, Predicate<List<String>> trusted) {
		return open(target(address), verifiedHost).flatMap((channel) -> {
			boolean withheld = token != null && !trusted.test(RequesterRSocket.serverNames(channel));
			return setUp(channel, this.dataMimeType, IntendedMemberCheck.encode(member), withheld ? null : token, true)
				.doOnNext((opened) -> opened.setLacksToken(withheld));
		});
	}

	/**
	 * Open a connection with another payload format.
	 * @param address {@code host:port}, an IPv6 host in brackets
	 * @param dataMimeType the MIME type of payloads
	 * @param verifiedHost the name that the server's certificate must be for, or null for
	 * any
	 * @return as {@link #connect(String)}
	 * @throws IllegalArgumentException if the address is malformed
	 */
	public Mono<ClientConnection> connect(String address, String dataMimeType, @Nullable String verifiedHost) {
		return open(target(address), verifiedHost).flatMap((channel) -> setUp(channel, dataMimeType, null));
	}

	private static HostAndPort target(String address) {
		HostAndPort target = HostAndPort.parse(address);
		Assert.notNull(target, () -> "'%s' is not host:port or [IPv6]:port".formatted(address));
		return target;
	}

	private Mono<FrameConnection> open(HostAndPort target, @Nullable String verifiedHost) {
		return new NettyClientTransport(this.loops.get(), target.host(), target.port(), this.tls.get(), verifiedHost,
				this.limits)
			.open();
	}

	/**
	 * Become the client of a connection that a worker has opened.
	 * @param confirmation the response to the worker's SETUP
	 * @return the requester, once the worker has accepted it. It ignores the worker's
	 * drain notices, and expires only for reasons on this side
	 */
	Mono<RequesterRSocket> turn(FrameConnection connection, Attachment.Confirmation confirmation) {
		return setUp(connection, this.dataMimeType, confirmation.encode(), null, false);
	}

	Mono<ClientConnection> setUp(FrameConnection channel, String dataMimeType, @Nullable BearerToken token) {
		return setUp(channel, dataMimeType, Unpooled.EMPTY_BUFFER, token, true).cast(ClientConnection.class);
	}

	private Mono<RequesterRSocket> setUp(FrameConnection channel, String dataMimeType, ByteBuf entries,
			@Nullable BearerToken token, boolean readsNotices) {
		ByteBuf metadata = DrainNotice.encodeRequest().writeBytes(entries);
		NodeReadiness.writeRequest(metadata);
		if (readsNotices) {
			DirectorNotices.writeRequest(metadata);
			ServerInstance.writeRequest(metadata);
		}
		this.introduction.get().writeTo(metadata);
		if (token != null) {
			token.writeTo(metadata);
		}
		NoticeReader notices = new NoticeReader();
		return RSocketConnector.create()
			.acceptor((setup, sender) -> Mono.just(readsNotices ? notices : new NoticeReader(notices)))
			.metadataMimeType(CallMetadata.COMPOSITE_MIME_TYPE)
			.dataMimeType(dataMimeType)
			.setupPayload(OwnedPayload.of(Unpooled.EMPTY_BUFFER, metadata))
			.keepAlive(this.keepaliveInterval, this.keepaliveMaxLifetime)
			.maxInboundPayloadSize(this.limits.maxReassembled())
			.fragment(FrameLimits.FRAGMENT_SIZE)
			.payloadDecoder(FramePayloads.DECODER)
			.connect(() -> Mono.just(channel))
			.flatMap((rsocket) -> confirm(channel, rsocket, notices))
			.doOnError((ex) -> channel.dispose())
			.doOnCancel(channel::dispose);
	}

	private Mono<RequesterRSocket> confirm(FrameConnection channel, RSocket rsocket, NoticeReader notices) {
		RequestResponseRequester requester = requester(channel, rsocket);
		channel.dispatcher().handleItems(RequestedStreams.of(rsocket));
		ConnectionEnd end = channel.handler(ConnectionEnd.class);
		// Once replaced, the client closes this connection after its last call
		channel.execute(() -> end.afterSetup(notices::expire, null));
		KeepaliveBackup keepalive = new KeepaliveBackup(channel, this.keepaliveInterval, this.keepaliveMaxLifetime);
		channel.receipts().start();
		channel.receipts().request();
		// Checked periodically, so that calls need not check
		long period = this.keepaliveInterval.toNanos();
		channel.timer().repeat(() -> {
			keepalive.check();
			if (channel.isNearlyUsedUp()) {
				notices.expire();
			}
		}, period, period);
		return channel.dispatcher()
			.confirmed()
			.timeout(CONFIRM_TIMEOUT, RpcScheduler.TIMERS.get())
			.thenReturn(new RequesterRSocket(rsocket, channel, requester, notices));
	}

	private static @Nullable RequestResponseRequester requester(FrameConnection channel, RSocket rsocket) {
		IntSupplier streamIds = StreamIds.of(rsocket);
		if (streamIds == null) {
			return null;
		}
		RequestResponseRequester requester = new RequestResponseRequester(channel.sender(), streamIds,
				FrameLimits.FRAGMENT_SIZE);
		channel.dispatcher().handleStreams(requester);
		return requester;
	}

}
