package io.rpcnet.internal.connection;

import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;

import javax.security.auth.x500.X500Principal;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.util.RSocketProxy;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.call.DroppedErrors;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.PacedFlux;
import io.rpcnet.internal.frame.RequestResponseRequester;
import io.rpcnet.internal.tls.ChainCertificate;
import io.rpcnet.internal.wire.ServerIdentity;
import io.rpcnet.internal.wire.ServerInstance;

/**
 * The requester of a connection. Sends the items of channels no faster than the
 * connection accepts them, and small request-response calls without rsocket-java's
 * requester.
 */
class RequesterRSocket extends RSocketProxy implements ClientConnection {

	private static final Logger logger = LoggerFactory.getLogger(RequesterRSocket.class);

	private final FrameConnection connection;

	private final @Nullable RequestResponseRequester requester;

	private final NoticeReader notices;

	private final List<String> serverNames;

	private final @Nullable X500Principal subject;

	/** Set before the connection is published. */
	private boolean lacksToken;

	/**
	 * Create the requester.
	 * @param source rsocket-java's requester
	 * @param connection its connection
	 * @param requester sends small request-response calls; null if the source sends all
	 * @param notices receives the server's drain notices
	 */
	RequesterRSocket(RSocket source, FrameConnection connection, @Nullable RequestResponseRequester requester,
			NoticeReader notices) {
		super(source);
		this.connection = connection;
		this.requester = requester;
		this.notices = notices;
		this.serverNames = serverNames(connection);
		X509Certificate certificate = connection.peerCertificate();
		this.subject = (certificate != null) ? certificate.getSubjectX500Principal() : null;
		if (requester != null) {
			// A drain waits only for the requests that precede its confirmation
			notices.draining().subscribe(null, null, requester::sendPaced);
		}
	}

	/**
	 * Create another requester of the same connection, with separate drain notices.
	 */
	RequesterRSocket(RequesterRSocket shared) {
		this(shared.source, shared.connection, shared.requester, new NoticeReader(shared.notices));
	}

	@Override
	public NoticeReader notices() {
		return this.notices;
	}

	@Override
	public List<String> serverNames() {
		return this.serverNames;
	}

	static List<String> serverNames(FrameConnection connection) {
		X509Certificate certificate = connection.peerCertificate();
		return (certificate != null) ? ChainCertificate.alternativeNames(certificate) : List.of();
	}

	@Override
	public @Nullable ServerIdentity serverIdentity() {
		ServerInstance instance = this.notices.instance();
		return (instance != null) ? new ServerIdentity(instance, this.subject, this.serverNames) : null;
	}

	@Override
	public boolean lacksToken() {
		return this.lacksToken;
	}

	void setLacksToken(boolean lacksToken) {
		this.lacksToken = lacksToken;
	}

	@Override
	public boolean isIpv6() {
		return this.connection.remoteAddress() instanceof InetSocketAddress server
				&& server.getAddress() instanceof Inet6Address;
	}

	@Override
	public void expire() {
		this.connection.execute(this.notices::expire);
	}

	@Override
	public void watchResponsiveness(ResponsivenessListener listener) {
		UnresponsivePeerDetector.start(this.connection, listener);
	}

	FrameConnection connection() {
		return this.connection;
	}

	@Override
	public Mono<Payload> requestResponse(Payload payload) {
		RequestResponseRequester own = this.requester;
		return (own != null && own.takes(payload)) ? own.request(payload) : super.requestResponse(payload);
	}

	// The fragments of a large request are paced anyway
	@Override
	public Mono<Payload> requestOneWay(Payload payload) {
		RequestResponseRequester own = this.requester;
		return (own != null && own.takes(payload)) ? own.requestPaced(payload) : super.requestResponse(payload);
	}

	@Override
	public Flux<Payload> requestChannel(Publisher<Payload> payloads) {
		// When the connection is lost, rsocket-java drops the error of a half-closed
		// channel, and Reactor would log each at ERROR
		return super.requestChannel(PacedFlux.ofCaller(Flux.from(payloads), this.connection))
			.contextWrite((reactor) -> DroppedErrors.quiet(reactor, logger, "A channel failed after it had ended"));
	}

	@Override
	public Mono<Void> onClose() {
		// rsocket-java's own completes only after its streams have ended, and never if
		// the server has ended them with an error
		return this.connection.onClose();
	}

	@Override
	public boolean isDisposed() {
		return super.isDisposed() || this.connection.isDisposed();
	}

	@Override
	public void dispose() {
		// Sends what is queued first
		this.connection.dispose();
	}

}
