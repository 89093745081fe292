package io.rpcnet.internal.server;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.util.context.Context;

import io.rpcnet.internal.call.CallFlux;

/**
 * The response to a call with many results.
 */
final class ServerCallFlux extends CallFlux<Object, Payload> {

	private final ServerCall call;

	ServerCallFlux(ServerCall call, Flux<Object> results) {
		super(results);
		this.call = call;
	}

	@Override
	protected Context context(Context context) {
		return new HandlerContext(context, this.call);
	}

	@Override
	protected @Nullable Payload item(Object item) {
		return this.call.encodeItem(item);
	}

	@Override
	protected @Nullable Throwable failure(Throwable failure) {
		return this.call.failStream(failure);
	}

	@Override
	public void log(Throwable thrown) {
		this.call.logThrown(thrown);
	}

	@Override
	protected void completed() {
		this.call.succeed();
	}

	@Override
	protected void cancelled() {
		this.call.cancel();
	}

}
