package io.rpcnet.internal.connection;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.connection.control.DrainNotice;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.internal.wire.ServerInstance;

/**
 * Receives a server's notices. The client's responder, which handles no requests.
 *
 * @see DrainNotices
 * @see DirectorNotices
 * @see ReadinessNotices
 */
public final class NoticeReader implements RSocket {

	private final Sinks.Empty<Void> draining = Sinks.empty();

	private final Sinks.Empty<Void> expiring = Sinks.empty();

	private final Sinks.Many<Attachment.Confirmation> directors = Sinks.many().replay().latest();

	private volatile Attachment.@Nullable Confirmation announced;

	private final AtomicReference<NodeReadiness> readiness;

	private final AtomicReference<String> refusal;

	private final Sinks.Many<NodeReadiness> readinessChanges;

	private volatile @Nullable ServerInstance instance;

	public NoticeReader() {
		this.readiness = new AtomicReference<>(NodeReadiness.READY);
		this.refusal = new AtomicReference<>("");
		this.readinessChanges = Sinks.many().replay().latest();
	}

	/**
	 * Create another reader of a connection, which shares only the server's readiness.
	 */
	NoticeReader(NoticeReader other) {
		this.readiness = other.readiness;
		this.refusal = other.refusal;
		this.readinessChanges = other.readinessChanges;
	}

	/** Report a drain, as if the server had sent the notice. */
	void drain() {
		this.draining.tryEmitEmpty();
	}

	@Override
	public Mono<Void> metadataPush(Payload payload) {
		if (DrainNotice.decode(payload.metadata()) != null) {
			if (DrainNotice.isExpiry(payload.metadata())) {
				expire();
			}
			else {
				drain();
			}
		}
		Attachment.Confirmation announced = Attachment.Confirmation.decode(payload.metadata());
		if (announced != null) {
			this.announced = announced;
			this.directors.tryEmitNext(announced);
		}
		NodeReadiness state = NodeReadiness.decode(payload.metadata());
		if (state == NodeReadiness.REFUSING) {
			this.refusal.set(NodeReadiness.decodeReason(payload.metadata()));
		}
		if (state != null && this.readiness.getAndSet(state) != state) {
			this.readinessChanges.tryEmitNext(state);
		}
		if (this.instance == null) {
			this.instance = ServerInstance.decode(payload.metadata());
		}
		payload.release();
		return Mono.empty();
	}

	/**
	 * Have the connection replaced, as if the server had asked for it. Return true,
	 * because a client can always open another one.
	 */
	boolean expire() {
		this.expiring.tryEmitEmpty();
		return true;
	}

	/**
	 * Return when the server drains.
	 * @return completes on the connection's event loop when the server sends a drain
	 * notice, or at once if it has sent one
	 */
	public Mono<Void> draining() {
		return this.draining.asMono();
	}

	/**
	 * Return when the connection is to be replaced by another one to the same server.
	 * Running calls may finish over the old one.
	 * @return completes on the connection's event loop when a replacement is requested,
	 * or at once if it has been
	 */
	public Mono<Void> expiring() {
		return this.expiring.asMono();
	}

	/**
	 * Return what the director at the other end announces.
	 * @return the last announcement and all later ones. Emits nothing if the server is
	 * not a director. Never completes
	 */
	public Flux<Attachment.Confirmation> directors() {
		return this.directors.asFlux();
	}

	/** Return how ready the server is. A server that sends no notice is ready. */
	public NodeReadiness readiness() {
		return Objects.requireNonNull(this.readiness.get());
	}

	/** Return why the server last refused calls. Empty if it has given no reason. */
	public String refusal() {
		return Objects.requireNonNull(this.refusal.get());
	}

	/**
	 * Return the last change of {@link #readiness()} and all later ones. Never completes.
	 */
	public Flux<NodeReadiness> readinessChanges() {
		return this.readinessChanges.asFlux();
	}

	/** Return the first instance that the server has announced, or null. */
	@Nullable ServerInstance instance() {
		return this.instance;
	}

	/** Return the last announcement, or null if there is none so far. */
	public Attachment.@Nullable Confirmation announced() {
		return this.announced;
	}

}
