package io.rpcnet.internal.http;

import java.util.LinkedHashMap;
import java.util.Map;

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
 * @param content the parts of the body
 * @param flushed whether each part must be sent at once
 */
record HttpReply(HttpStatus status, Map<String, String> headers, Flux<byte[]> content, boolean flushed) {

	static HttpReply empty(HttpStatus status) {
		return new HttpReply(status, new LinkedHashMap<>(), Flux.empty(), false);
	}

	static HttpReply of(HttpStatus status, String contentType, byte[] content) {
		return new HttpReply(status, new LinkedHashMap<>(), Flux.just(content), false)
			.header(HttpHeaders.CONTENT_TYPE, contentType)
			.header(HttpHeaders.CONTENT_LENGTH, Integer.toString(content.length));
	}

	static HttpReply events(Flux<byte[]> events) {
		return new HttpReply(HttpStatus.OK, new LinkedHashMap<>(), events, true)
			.header(HttpHeaders.CONTENT_TYPE, MediaType.TEXT_EVENT_STREAM_VALUE)
			.header(HttpHeaders.CACHE_CONTROL, "no-store")
			// Keeps nginx from buffering the events
			.header("X-Accel-Buffering", "no");
	}

	HttpReply header(String name, String value) {
		this.headers.put(name, value);
		return this;
	}

	/** Close the connection after this response, if it is an HTTP/1 connection. */
	HttpReply closing() {
		return header(HttpHeaders.CONNECTION, "close");
	}

	/** Send this response at once, but end it only after some other work. */
	HttpReply endingAfter(Mono<Void> work) {
		return new HttpReply(this.status, this.headers, this.content.concatWith(work.cast(byte[].class)), true);
	}

}
