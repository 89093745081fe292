package io.rpcnet.internal.http.adapter;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.http.HttpGateway;
import io.rpcnet.internal.http.HttpReply;

/**
 * Writes a response with blocking I/O, through the wrappers of filters. One thread at a
 * time may write.
 */
final class ServletReplyWriter extends BlockingTransfer {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	private final boolean http1;

	private final AtomicLong slices = new AtomicLong();

	private volatile boolean failed;

	ServletReplyWriter(HttpServletRequest request, boolean http1) {
		super(request, true);
		this.http1 = http1;
	}

	/** Write the status, the headers and the body, but not the parts that follow. */
	void begin(HttpReply reply, HttpServletResponse response, boolean flush) throws IOException {
		response.setStatus(reply.status().value());
		reply.headers().forEach((name, value) -> {
			if (this.http1 || !name.equals(HttpHeaders.CONNECTION)) {
				response.setHeader(name, value);
			}
		});
		write(reply.body(), response, flush);
	}

	/**
	 * Write the parts that follow the body.
	 * @param executor runs the writes
	 */
	Mono<Void> writeRest(HttpReply reply, HttpServletResponse response, Executor executor) {
		return Objects.requireNonNull(reply.rest())
			.publishOn(Schedulers.fromExecutor(executor), 1)
			.handle((part, sink) -> {
				try {
					write(part, response, true);
					reply.confirmPart();
				}
				catch (IOException | RuntimeException ex) {
					// Not signalled, because the container may have
					// cancelled the exchange
					logger.debug("Cannot send an HTTP response", ex);
					this.failed = true;
					sink.complete();
				}
			})
			.then();
	}

	private void write(byte[] bytes, HttpServletResponse response, boolean flush) throws IOException {
		run(() -> {
			for (int offset = 0; offset < bytes.length; offset += HttpReply.SLICE) {
				response.getOutputStream().write(bytes, offset, Math.min(HttpReply.SLICE, bytes.length - offset));
				this.slices.incrementAndGet();
			}
			if (flush) {
				// The wrapper of the ETag filter ignores flushBuffer()
				response.getOutputStream().flush();
			}
			return bytes.length;
		});
	}

	/** Return whether a part after the body could not be written. */
	boolean hasFailed() {
		return this.failed;
	}

	long progress() {
		return this.slices.get();
	}

}
