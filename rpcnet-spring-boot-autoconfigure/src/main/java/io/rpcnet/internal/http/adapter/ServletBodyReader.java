package io.rpcnet.internal.http.adapter;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

import jakarta.servlet.http.HttpServletRequest;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;

import io.rpcnet.internal.server.pool.LentThread;

/**
 * Reads a request body on the request thread. Each chunk is a separate task, so that the
 * thread can send a rejection in between.
 */
final class ServletBodyReader extends BlockingTransfer {

	private static final int CHUNK = 8 * 1024;

	private final LentThread thread;

	private final int chunkSize;

	private volatile boolean started;

	private volatile boolean finished;

	ServletBodyReader(HttpServletRequest request, LentThread thread) {
		super(request, false);
		long length = request.getContentLengthLong();
		this.thread = thread;
		this.chunkSize = (length > 0) ? (int) Math.min(length, CHUNK) : CHUNK;
	}

	/** Return the body, whose only subscriber must request all of it. */
	Flux<byte[]> chunks() {
		return Flux.create((sink) -> {
			this.started = true;
			sink.onCancel(this::stop);
			this.thread.offer(() -> open(sink));
		}, FluxSink.OverflowStrategy.IGNORE);
	}

	private void open(FluxSink<byte[]> sink) {
		InputStream input;
		try {
			input = this.request.getInputStream();
		}
		catch (IOException | IllegalStateException ex) {
			// A filter has consumed the body with getReader()
			input = InputStream.nullInputStream();
		}
		read(input, sink);
	}

	private void read(InputStream input, FluxSink<byte[]> sink) {
		byte[] chunk = new byte[this.chunkSize];
		int count;
		try {
			count = run(() -> input.read(chunk));
		}
		catch (IOException | RuntimeException ex) {
			this.finished = true;
			if (!sink.isCancelled()) {
				sink.error(ex);
			}
			return;
		}
		if (count < 0) {
			this.finished = true;
			sink.complete();
			return;
		}
		sink.next((count == chunk.length) ? chunk : Arrays.copyOf(chunk, count));
		this.thread.offer(() -> read(input, sink));
	}

	/** End the reading of a body that is no longer needed. */
	void stop() {
		if (this.started && !this.finished) {
			abort();
		}
	}

	boolean isFinished() {
		return this.finished;
	}

}
