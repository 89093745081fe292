package io.rpcnet.internal.http;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Executor;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletRequest;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;

/**
 * Reads a request body without blocking, from the time that it is subscribed to.
 */
final class ServletBodyReader implements ReadListener {

	private static final int CHUNK = 8 * 1024;

	private final ServletInputStream input;

	private final int chunkSize;

	private final ServletGuard guard;

	/** Whether a filter has read the body, and its wrapper returns a copy. */
	private final boolean replayed;

	private final ServletTask task;

	private volatile @Nullable FluxSink<byte[]> sink;

	private Executor callbacks = Runnable::run;

	private boolean finished;

	/**
	 * Create a reader.
	 * @param request the request with the wrappers of filters
	 * @param original the request of the container
	 */
	ServletBodyReader(ServletRequest request, ServletRequest original, ServletGuard guard, Executor executor)
			throws IOException {
		long length = request.getContentLengthLong();
		this.input = request.getInputStream();
		this.chunkSize = (length > 0) ? (int) Math.min(length, CHUNK) : CHUNK;
		this.guard = guard;
		this.replayed = isReplayed(this.input, original);
		this.task = new ServletTask(executor, this::readAvailable, this::onError);
	}

	private static boolean isReplayed(ServletInputStream input, ServletRequest original) throws IOException {
		try {
			ServletInputStream received = original.getInputStream();
			return input != received && received.isFinished();
		}
		catch (IllegalStateException ex) {
			// The filter has used getReader()
			return true;
		}
	}

	/**
	 * Switch to non-blocking reads, on the thread of the container.
	 * @param callbacks runs the reads that the container starts, on the same thread
	 */
	void listen(Executor callbacks) {
		this.callbacks = callbacks;
		// Few wrappers support non-blocking reads, and reading a copy does not block
		if (!this.replayed) {
			this.input.setReadListener(this);
		}
	}

	/** Return the body, whose only subscriber must request all of it. */
	Flux<byte[]> chunks() {
		return Flux.create((created) -> {
			this.sink = created;
			this.task.request();
		}, FluxSink.OverflowStrategy.IGNORE);
	}

	@Override
	public void onDataAvailable() {
		if (this.sink != null) {
			this.callbacks.execute(this.task::request);
		}
	}

	private void readAvailable() throws IOException {
		FluxSink<byte[]> subscriber = Objects.requireNonNull(this.sink);
		byte[] chunk = read();
		while (chunk != null && !subscriber.isCancelled()) {
			subscriber.next(chunk);
			chunk = read();
		}
		if (this.finished) {
			subscriber.complete();
		}
	}

	private byte @Nullable [] read() throws IOException {
		synchronized (this.guard) {
			if (this.finished || !this.guard.isOpen()) {
				return null;
			}
			if (!this.replayed) {
				this.finished = this.input.isFinished();
				if (this.finished || !this.input.isReady()) {
					return null;
				}
			}
			byte[] chunk = new byte[this.chunkSize];
			int count = this.input.read(chunk);
			this.finished = count < 0;
			return this.finished ? null : (count == chunk.length) ? chunk : Arrays.copyOf(chunk, count);
		}
	}

	@Override
	public void onAllDataRead() {
		onDataAvailable();
	}

	@Override
	public void onError(Throwable failure) {
		FluxSink<byte[]> subscriber = this.sink;
		if (subscriber != null && !subscriber.isCancelled()) {
			subscriber.error(failure);
		}
	}

}
