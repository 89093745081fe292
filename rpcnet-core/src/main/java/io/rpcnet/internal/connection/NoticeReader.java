package io.rpcnet.internal.connection;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Receives a server's notices. The client's responder, which answers no requests.
 *
 * @see DrainNotices
 * @see DirectorNotices
 */
final class NoticeReader implements RSocket {

	private final Sinks.Empty<Void> draining = Sinks.empty();

	private final Sinks.Empty<Void> expiring = Sinks.empty();

	private final Sinks.Many<Attachment.Confirmation> directors = Sinks.many().replay().latest();

	private volatile Attachment.@Nullable Confirmation announced;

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

	Mono<Void> draining() {
		return this.draining.asMono();
	}

	Mono<Void> expiring() {
		return this.expiring.asMono();
	}

	Flux<Attachment.Confirmation> directors() {
		return this.directors.asFlux();
	}

	Attachment.@Nullable Confirmation announced() {
		return this.announced;
	}

}
