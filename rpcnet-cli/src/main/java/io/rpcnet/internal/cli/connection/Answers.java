package io.rpcnet.internal.cli.connection;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

/**
 * The responses to one call, for a thread that waits for them. Backpressure limits how
 * many items are buffered.
 */
public final class Answers implements Receiver {

	/** How many items a node may send before they are taken. */
	private static final int CREDIT = 64;

	private static final int REFILL = CREDIT / 2;

	private final Connection connection;

	private final BlockingQueue<Signal> queue = new LinkedBlockingQueue<>();

	private final AtomicInteger credit = new AtomicInteger(CREDIT);

	private final Semaphore requested = new Semaphore(0);

	private final long start = System.nanoTime();

	private final byte[] metadata;

	private long bytes;

	private int stream;

	private int taken;

	private Answers(Connection connection, byte[] metadata) {
		this.connection = connection;
		this.metadata = metadata;
	}

	/**
	 * Begin a call.
	 * @param type the type of the first frame
	 */
	public static Answers call(Connection connection, int type, byte[] metadata, byte[] data) {
		Answers responses = new Answers(connection, metadata);
		boolean many = type == Frame.REQUEST_STREAM || type == Frame.REQUEST_CHANNEL;
		responses.stream = connection.call(type, many ? CREDIT : 0, metadata, data, responses);
		return responses;
	}

	/**
	 * Wait for the next item.
	 * @param timeout how long, or null for ever
	 * @return the item, or null after the last one
	 * @throws CallFailedException if the call fails, or nothing arrives in time
	 */
	public byte @Nullable [] take(@Nullable Duration timeout) {
		Signal signal = poll(timeout);
		if (signal == null) {
			this.connection.cancel(this.stream);
			throw this.connection.isAnswered() ? timedOut(timeout)
					: ConnectionProblem.noResponse(this.connection.address());
		}
		if (signal.failure() != null) {
			throw signal.failure();
		}
		if (++this.taken % REFILL == 0) {
			this.credit.addAndGet(REFILL);
			this.connection.send(List.of(Frame.requestN(this.stream, REFILL)));
		}
		return signal.data();
	}

	private @Nullable Signal poll(@Nullable Duration timeout) {
		try {
			if (timeout == null) {
				return this.queue.take();
			}
			// A node responds to the first KEEPALIVE soon, even if the call is slow
			Signal first = this.queue.poll(timeout.toMillis() / 2, TimeUnit.MILLISECONDS);
			return (first != null || !this.connection.isAnswered()) ? first
					: this.queue.poll(timeout.toMillis() / 2, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			throw interrupted();
		}
	}

	private static CallFailedException interrupted() {
		Thread.currentThread().interrupt();
		return new CallFailedException("CANCELLED", "The call was interrupted.", "");
	}

	private static CallFailedException timedOut(@Nullable Duration timeout) {
		long millis = (timeout != null) ? timeout.toMillis() : 0;
		return new CallFailedException("DEADLINE_EXCEEDED",
				"No response within %s.".formatted((millis % 1000 == 0) ? millis / 1000 + " s" : millis + " ms"),
				"Increase --timeout to wait longer.");
	}

	/**
	 * Send an item of a channel, as soon as the node wants one.
	 */
	public void send(byte[] item) {
		try {
			this.requested.acquire();
		}
		catch (InterruptedException ex) {
			throw interrupted();
		}
		this.connection.send(Frame.item(this.stream, item));
	}

	/**
	 * End the items of a channel.
	 */
	public void complete() {
		this.connection.send(List.of(new Frame(this.stream, Frame.PAYLOAD, Frame.COMPLETE, Frame.NOTHING)));
	}

	/**
	 * Give up the call for a reason of this side.
	 */
	public void abort(RuntimeException reason) {
		this.connection.cancel(this.stream);
		this.queue.add(new Signal(null, reason));
	}

	@Override
	public void next(byte[] data) throws IOException {
		this.bytes += data.length;
		if (this.credit.decrementAndGet() < 0) {
			throw new IOException("The node sent more items than requested");
		}
		this.queue.add(new Signal(data, null));
	}

	@Override
	public void requested(int items) {
		// A node may request any number again and again
		if (items > 0 && this.requested.availablePermits() < Integer.MAX_VALUE / 2) {
			this.requested.release(Math.min(items, Integer.MAX_VALUE / 2));
		}
	}

	@Override
	public void end(@Nullable CallFailedException failure) {
		this.connection.trace().ended(this.metadata, failure, this.start, this.bytes);
		this.queue.add(new Signal(null, failure));
	}

	/**
	 * An item, or the end if it has no data.
	 *
	 * @param data the item, or null
	 * @param failure why the call failed, or null
	 */
	private record Signal(byte @Nullable [] data, @Nullable RuntimeException failure) {

	}

}
