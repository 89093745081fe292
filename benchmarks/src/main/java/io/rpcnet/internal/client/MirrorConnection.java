package io.rpcnet.internal.client;

import java.util.List;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.connection.NoticeReader;
import io.rpcnet.internal.wire.ServerIdentity;

/**
 * A connection without a network, which responds with the request.
 */
public final class MirrorConnection implements ClientConnection {

	private final NoticeReader notices = new NoticeReader();

	@Override
	public Mono<Payload> requestResponse(Payload payload) {
		return Mono.just(payload);
	}

	@Override
	public List<String> serverNames() {
		return List.of();
	}

	@Override
	public @Nullable ServerIdentity serverIdentity() {
		return null;
	}

	@Override
	public boolean isIpv6() {
		return false;
	}

	@Override
	public boolean lacksToken() {
		return false;
	}

	@Override
	public NoticeReader notices() {
		return this.notices;
	}

	@Override
	public void expire() {
	}

	@Override
	public void watchResponsiveness(ResponsivenessListener listener) {
	}

}
