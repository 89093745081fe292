package io.rpcnet.internal.http;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;

/**
 * Encodes the items of a stream as server-sent events. The last event is always
 * {@code complete} or {@code error}, so that a client can tell a stream that was cut.
 *
 * @see "HTML Living Standard, section 9.2: Server-sent events"
 */
final class EventStream {

	/** Until then, a failure can still be sent as an HTTP status. */
	private static final Duration FIRST_HEARTBEAT = Duration.ofSeconds(1);

	/** Longer than a director waits for a worker by default. */
	private static final Duration PATIENT_HEARTBEAT = Duration.ofSeconds(10);

	/** How many items are requested before the client has read them. */
	private static final int PREFETCH = 16;

	private static final byte[] DATA = ascii("data: ");

	private static final byte[] ERROR = ascii("event: error\ndata: ");

	private static final Event HEARTBEAT = new Event(ascii(":\n\n"), null, false);

	private static final Event COMPLETE = new Event(ascii("event: complete\ndata: {}\n\n"), null, true);

	private EventStream() {
	}

	/**
	 * Send a stream.
	 * @param items the items as JSON, or an {@link RpcException}
	 * @param patient whether to delay the first heartbeat
	 * @param problem describes a failure as JSON
	 * @param writer sends the events
	 * @return the writer's result, or the failure if it comes before the first event
	 */
	static Mono<Void> send(Flux<byte[]> items, Duration heartbeat, boolean patient,
			Function<RpcException, byte[]> problem, Function<Flux<byte[]>, Mono<Void>> writer) {
		// A failure becomes an event first, so that it does not overtake queued items
		Flux<Event> events = items.map((json) -> new Event(encode(DATA, json), null, false))
			.concatWithValues(COMPLETE)
			.onErrorResume(RpcException.class, (failure) -> Mono.just(new Event(ERROR, failure, true)));
		Duration first = patient ? PATIENT_HEARTBEAT : Collections.min(List.of(heartbeat, FIRST_HEARTBEAT));
		Flux<Event> heartbeats = Flux.interval(first, heartbeat).onBackpressureDrop().map((tick) -> HEARTBEAT);
		return Flux.merge(PREFETCH, heartbeats, events).takeUntil(Event::last).switchOnFirst((signal, all) -> {
			Event event = signal.get();
			return (event != null && event.failure() != null) ? Mono.<Void>error(event.failure())
					: writer.apply(all.map((next) -> next.bytes(problem)));
		}).then();
	}

	// In JSON a line break is only whitespace, but here it would begin another field
	private static byte[] encode(byte[] prefix, byte[] json) {
		byte[] event = Arrays.copyOf(prefix, prefix.length + json.length + 2);
		for (int i = 0; i < json.length; i++) {
			event[prefix.length + i] = (json[i] == '\n' || json[i] == '\r') ? (byte) ' ' : json[i];
		}
		event[event.length - 2] = '\n';
		event[event.length - 1] = '\n';
		return event;
	}

	private static byte[] ascii(String text) {
		return text.getBytes(StandardCharsets.US_ASCII);
	}

	private record Event(byte[] text, @Nullable RpcException failure, boolean last) {

		byte[] bytes(Function<RpcException, byte[]> problem) {
			return (this.failure != null) ? encode(this.text, problem.apply(this.failure)) : this.text;
		}

	}

}
