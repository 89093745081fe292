package io.rpcnet.internal.server;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * Releases the buffer that a handler returns after its call has ended, as sending it
 * would have.
 */
final class LateResults {

	/**
	 * Makes Reactor pass a result here that it cannot signal. Not for the operators of a
	 * handler, which also discard buffers that the handler still owns.
	 */
	static final Context HOOK = Operators.enableOnDiscard(null, (Object result) -> release(result))
		.put("reactor.onNextDropped.local", (Consumer<Object>) LateResults::release);

	private LateResults() {
	}

	static void release(@Nullable Object result) {
		if (result instanceof ByteBuf buffer) {
			ReferenceCountUtil.safeRelease(buffer);
		}
		else if (result instanceof Optional<?> optional) {
			release(optional.orElse(null));
		}
		else if (result instanceof CompletionStage<?> future) {
			future.thenAccept(LateResults::release);
		}
	}

}
