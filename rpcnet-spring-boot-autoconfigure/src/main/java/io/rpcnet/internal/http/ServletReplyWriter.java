package io.rpcnet.internal.http;

import java.io.IOException;
import java.util.concurrent.Executor;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Writes a response without blocking. It requests the next part of the content only when
 * the container has taken the previous one.
 */
final class ServletReplyWriter extends BaseSubscriber<byte[]> {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	/** The container copies what it cannot send at once. */
	private static final int SLICE = 64 * 1024;

	private final HttpServletResponse response;

	private final boolean http1;

	private final ServletGuard guard;

	private final Sinks.Empty<Void> written = Sinks.empty();

	private final ServletTask task;

	private volatile @Nullable HttpReply reply;

	private volatile byte @Nullable [] pending;

	private volatile boolean ended;

	private boolean headWritten;

	private boolean unflushed;

	private int offset;

	ServletReplyWriter(HttpServletResponse response, boolean http1, ServletGuard guard, Executor executor) {
		this.response = response;
		this.http1 = http1;
		this.guard = guard;
		this.task = new ServletTask(executor, this::writeNext, this::giveUp);
	}

	Mono<Void> write(HttpReply reply) {
		this.reply = reply;
		// Subscribed to last, so that a stream that never pauses can be cancelled
		return Mono.when(this.written.asMono().doOnCancel(this::dispose),
				Mono.fromRunnable(() -> reply.content().subscribe(this)));
	}

	@Override
	protected void hookOnSubscribe(Subscription subscription) {
		request(1);
	}

	@Override
	protected void hookOnNext(byte[] part) {
		this.pending = part;
		resume();
	}

	@Override
	protected void hookOnComplete() {
		this.ended = true;
		resume();
	}

	@Override
	protected void hookOnError(Throwable failure) {
		this.written.tryEmitError(failure);
	}

	/** Write as much as the container takes. */
	void resume() {
		this.task.request();
	}

	private void writeNext() throws IOException {
		HttpReply current = this.reply;
		Progress progress = (current != null) ? writeAvailable(current) : Progress.WAITING;
		if (progress == Progress.PART_WRITTEN) {
			// Flushes the part, even if no other follows soon
			resume();
			request(1);
		}
		else if (progress == Progress.ALL_WRITTEN) {
			this.written.tryEmitEmpty();
		}
	}

	// Not signalled as an error, because the container may have cancelled the exchange
	private void giveUp(Exception failure) {
		logger.debug("Cannot send an HTTP response", failure);
		dispose();
		this.written.tryEmitEmpty();
	}

	private Progress writeAvailable(HttpReply current) throws IOException {
		synchronized (this.guard) {
			if (!this.guard.isOpen()) {
				return Progress.WAITING;
			}
			writeHead(current);
			ServletOutputStream output = this.response.getOutputStream();
			// Read first: the last part is set before the end
			boolean last = this.ended;
			byte[] part = this.pending;
			if (part != null) {
				return writePart(part, output, current.flushed()) ? Progress.PART_WRITTEN : Progress.WAITING;
			}
			if (this.unflushed && output.isReady()) {
				this.unflushed = false;
				output.flush();
			}
			return (last && output.isReady()) ? Progress.ALL_WRITTEN : Progress.WAITING;
		}
	}

	private void writeHead(HttpReply current) {
		if (!this.headWritten) {
			this.headWritten = true;
			this.response.setStatus(current.status().value());
			current.headers().forEach((name, value) -> {
				if (this.http1 || !name.equals(HttpHeaders.CONNECTION)) {
					this.response.setHeader(name, value);
				}
			});
		}
	}

	private boolean writePart(byte[] part, ServletOutputStream output, boolean flushed) throws IOException {
		while (this.offset < part.length) {
			if (!output.isReady()) {
				return false;
			}
			int length = Math.min(SLICE, part.length - this.offset);
			output.write(part, this.offset, length);
			this.offset += length;
		}
		this.pending = null;
		this.offset = 0;
		this.unflushed = flushed;
		return true;
	}

	private enum Progress {

		WAITING, PART_WRITTEN, ALL_WRITTEN

	}

}
