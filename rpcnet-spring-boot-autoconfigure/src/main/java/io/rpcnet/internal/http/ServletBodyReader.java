package io.rpcnet.internal.http;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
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

	/** The requests to read, of which one thread at a time works off all. */
	private final AtomicInteger work = new AtomicInteger();

	private volatile @Nullable FluxSink<byte[]> sink;

	private boolean finished;

	ServletBodyReader(ServletInputStream input, long contentLength, ServletGuard guard) {
		this.input = input;
		this.chunkSize = (contentLength > 0) ? (int) Math.min(contentLength, CHUNK) : CHUNK;
		this.guard = guard;
	}

	/** Switch to non-blocking reads, on the thread of the container. */
	void listen() {
		this.input.setReadListener(this);
	}

	/** Return the body, whose only subscriber must request all of it. */
	Flux<byte[]> chunks() {
		return Flux.create((created) -> {
			this.sink = created;
			onDataAvailable();
		}, FluxSink.OverflowStrategy.IGNORE);
	}

	@Override
	public void onDataAvailable() {
		FluxSink<byte[]> subscriber = this.sink;
		if (subscriber == null || this.work.getAndIncrement() != 0) {
			return;
		}
		try {
			do {
				this.work.set(1);
				readAvailable(subscriber);
			}
			while (!this.work.compareAndSet(1, 0));
		}
		catch (IOException | RuntimeException ex) {
			onError(ex);
		}
	}

	private void readAvailable(FluxSink<byte[]> subscriber) throws IOException {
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
			this.finished = this.input.isFinished();
			if (this.finished || !this.input.isReady()) {
				return null;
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
