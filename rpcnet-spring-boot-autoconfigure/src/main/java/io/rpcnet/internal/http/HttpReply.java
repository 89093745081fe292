package io.rpcnet.internal.http;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A response to be sent.
 *
 * @param status the status
 * @param headers the headers, which may be changed until the response is sent
 * @param body the body, or its beginning
 * @param rest the parts that follow, each of which is flushed; null if the body is whole
 * @param partWritten must be run after each of these parts, or else no more follow; null
 * if this is not an event stream
 */
public record HttpReply(HttpStatus status, Map<String, String> headers, byte[] body, @Nullable Flux<byte[]> rest,
		@Nullable Runnable partWritten) {

	/** Large bodies are written in slices of this size, so that progress is visible. */
	public static final int SLICE = 64 * 1024;

	/** How long a client may continue to send a body that was rejected. */
	public static final Duration LINGER = Duration.ofSeconds(2);

	private static final byte[] NONE = {};

	static HttpReply empty(HttpStatus status) {
		return new HttpReply(status, new LinkedHashMap<>(), NONE, null, null);
	}

	static HttpReply of(HttpStatus status, String contentType, byte[] content) {
		return new HttpReply(status, new LinkedHashMap<>(), content, null, null)
			.header(HttpHeaders.CONTENT_TYPE, contentType)
			.header(HttpHeaders.CONTENT_LENGTH, Integer.toString(content.length));
	}

	static HttpReply events(Flux<byte[]> events, Runnable eventWritten) {
		return new HttpReply(HttpStatus.OK, new LinkedHashMap<>(), NONE, events, eventWritten)
			.header(HttpHeaders.CONTENT_TYPE, MediaType.TEXT_EVENT_STREAM_VALUE + ";charset=UTF-8")
			.header(HttpHeaders.CACHE_CONTROL, "no-store")
			// Keeps nginx from buffering the events
			.header("X-Accel-Buffering", "no");
	}

	public boolean isEventStream() {
		return this.partWritten != null;
	}

	/** Return whether this is a failure after which the connection is closed. */
	public boolean isFinalRejection() {
		return this.status.isError() && this.headers.containsKey(HttpHeaders.CONNECTION);
	}

	public void confirmPart() {
		if (this.partWritten != null) {
			this.partWritten.run();
		}
	}

	HttpReply header(String name, String value) {
		this.headers.put(name, value);
		return this;
	}

	/** Close the connection after this response, if it is an HTTP/1 connection. */
	public HttpReply closing() {
		return header(HttpHeaders.CONNECTION, "close");
	}

	/** Send this response at once, but end it only after some other work. */
	HttpReply endingAfter(Mono<Void> work) {
		return new HttpReply(this.status, this.headers, this.body, work.cast(byte[].class).flux(), null);
	}

}
