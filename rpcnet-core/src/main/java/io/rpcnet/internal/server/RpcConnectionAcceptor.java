package io.rpcnet.internal.server;

import java.util.Locale;

import io.micrometer.context.ContextRegistry;
import io.rsocket.ConnectionSetupPayload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InitializingBean;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.connection.ConnectionAcceptor;
import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.log.MdcAccessor;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.tls.CertificateNames;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.CallerIntroduction;
import io.rpcnet.internal.wire.MetadataEntry;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Accepts connections whose metadata can hold a route.
 */
public record RpcConnectionAcceptor(ServerRuntime runtime,
		RequestLimits limits) implements ConnectionAcceptor, InitializingBean {

	/** Let the MDC of accepted calls follow them to other threads. */
	@Override
	public void afterPropertiesSet() {
		MdcAccessor.register(ContextRegistry.getInstance());
		Schedulers.onScheduleHook("rpcnet", InternalRpcContext::propagateMdc);
	}

	@Override
	public Mono<RSocket> accept(ConnectionSetupPayload setup, RpcPeer peer) {
		if (!CallMetadata.COMPOSITE_MIME_TYPE.equals(setup.metadataMimeType())) {
			return Mono.error(rejected("The metadata MIME type '%s' is not supported: set up the connection with %s."
				.formatted(Printable.text(setup.metadataMimeType()), CallMetadata.COMPOSITE_MIME_TYPE)));
		}
		if (MetadataEntry.find(setup.sliceMetadata(), Attachment.MIME_TYPE) != null) {
			return Mono.error(rejected("Only directors accept attached workers: see 'rpcnet.director.attach'."));
		}
		String mimeType = setup.dataMimeType().toLowerCase(Locale.ROOT);
		RequestLimits.Connection connection = this.limits.connect(NodeReadiness.isRequested(setup.sliceMetadata()));
		Callers.Connection caller = caller(setup, peer);
		return Mono.just(new RpcResponder(this.runtime, peer.named((caller != null) ? caller.name() : null), mimeType,
				token(setup), CallOrigin.RSOCKET, caller, connection));
	}

	@Override
	public void oneWayDropped(RpcPeer peer, RpcException reason) {
		this.runtime.dropped().report(peer.address(), reason);
	}

	private Callers.@Nullable Connection caller(ConnectionSetupPayload setup, RpcPeer peer) {
		CallerIntroduction introduction = CallerIntroduction.read(setup.sliceMetadata());
		if (introduction.countsItself()) {
			return null;
		}
		return this.runtime.callers()
			.connect((peer.certificate() != null) ? CertificateNames.nameOf(peer.certificate()) : "",
					introduction.nodeId());
	}

	// Unreadable metadata may have held a token, so the peer counts as one with an
	// unknown token
	private static @Nullable BearerToken token(ConnectionSetupPayload setup) {
		try {
			return CallMetadata.decode(setup.sliceMetadata()).token();
		}
		catch (RpcException ex) {
			return BearerToken.UNKNOWN_TYPE;
		}
	}

	private static RuntimeException rejected(String message) {
		RpcException failure = new RpcException(RpcStatus.INVALID_ARGUMENT, message);
		// RSocket sends the message of this exception as the data of its ERROR frame
		return new IllegalArgumentException(WireErrors.data(failure, null), failure);
	}

}
