package io.rpcnet.internal.frame;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Lets a peer wait with the fragments of large payloads while this node is short of
 * memory for them. For this it responds later to the KEEPALIVE that peers send after
 * fragments, as {@link SendWindow} does. All other frames continue in both directions.
 * Used on the event loop only.
 */
final class InboundPacer {

	/** Less than the time after which peers continue without a response. */
	private static final long LONGEST_WAIT = TimeUnit.SECONDS.toNanos(4);

	private final FrameConnection connection;

	private final StreamTable streams;

	private final Consumer<ByteBuf> responder;

	private final Runnable wakeUp = this::wakeUp;

	private @Nullable ByteBuf held;

	/**
	 * Create a pacer.
	 * @param responder responds to a KEEPALIVE frame
	 */
	InboundPacer(FrameConnection connection, StreamTable streams, Consumer<ByteBuf> responder) {
		this.connection = connection;
		this.streams = streams;
		this.responder = responder;
	}

	/**
	 * Take a frame if the response to it has to wait.
	 * @param frame a frame of the connection
	 * @return whether this pacer responds to the frame
	 */
	boolean hold(ByteBuf frame) {
		if (this.held != null || !SendWindow.isProbeOfFragments(frame) || isOpen()) {
			return false;
		}
		this.held = frame;
		this.connection.memory().whenFree(this.wakeUp);
		this.connection.timer().schedule(() -> giveUp(frame), LONGEST_WAIT);
		return true;
	}

	private boolean isOpen() {
		return this.connection.memory().isOpenFor(this.streams.largestPartial());
	}

	private void wakeUp() {
		this.connection.execute(() -> {
			if (this.held == null) {
				return;
			}
			if (isOpen()) {
				respond(this.held);
			}
			else {
				this.connection.memory().whenFree(this.wakeUp);
			}
		});
	}

	private void giveUp(ByteBuf frame) {
		if (this.held == frame) {
			this.connection.memory().forget(this.wakeUp);
			this.connection.memory().tryContinue(this.streams.largestPartial());
			respond(frame);
		}
	}

	private void respond(ByteBuf frame) {
		this.held = null;
		this.responder.accept(frame);
	}

	/**
	 * Respond to nothing more, as the connection has closed.
	 */
	void close() {
		this.held = null;
		this.connection.memory().forget(this.wakeUp);
	}

}
