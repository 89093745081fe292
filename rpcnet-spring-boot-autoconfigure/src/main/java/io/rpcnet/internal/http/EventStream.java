package io.rpcnet.internal.http;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Encodes the items of a stream as server-sent events, and requests them only as fast as
 * the client reads. The last event is always {@code complete} or {@code error}, so that a
 * client can tell a stream that was cut.
 *
 * @see "HTML Living Standard, section 9.2: Server-sent events"
 */
final class EventStream extends BaseSubscriber<byte[]> {

	/** Until then, a failure can still be sent as an HTTP status. */
	private static final Duration FIRST_HEARTBEAT = Duration.ofSeconds(1);

	/** Longer than a director waits for a worker by default. */
	private static final Duration PATIENT_HEARTBEAT = Duration.ofSeconds(10);

	/** How many items are requested before the client has read them. */
	private static final int PREFETCH = 16;

	/** Fewer items are requested if they would exceed this size together. */
	private static final int PREFETCH_BYTES = 4 * 1024 * 1024;

	private static final String DATA = "data: ";

	private static final String ERROR = "event: error\ndata: ";

	private static final Event HEARTBEAT = new Event(ascii(":\n\n"), null, false);

	private static final Event COMPLETE = new Event(ascii("event: complete\ndata: {}\n\n"), null, false);

	private final UnreadResponse unread;

	private final Function<Throwable, RpcException> decoder;

	/** The events that the exchange has taken, but not written. */
	private final Queue<Event> taken = new ConcurrentLinkedQueue<>();

	private @Nullable FluxSink<Event> sink;

	/** How many items may be requested but unwritten, by the size of the last one. */
	private volatile int window;

	/** How many items are requested but unwritten. */
	private int ahead;

	/**
	 * Create a stream.
	 * @param decoder turns the failure of the call into the one for the caller
	 * @param forwarded whether the items come from another node. A local handler could
	 * produce all that are requested at once, so the size of its first decides how many
	 */
	EventStream(UnreadResponse unread, Function<Throwable, RpcException> decoder, boolean forwarded) {
		this.ahead = forwarded ? PREFETCH : 1;
		this.unread = unread;
		this.decoder = decoder;
	}

	/**
	 * Send the stream.
	 * @param items the items as JSON
	 * @param patient whether to delay the first heartbeat
	 * @param problem describes a failure as JSON
	 * @param writer sends the response
	 * @param deferred whether the events are read after the writer has completed
	 * @return the writer's result, or the failure if it comes before the first event
	 */
	Mono<Void> send(Flux<byte[]> items, Duration heartbeat, boolean patient, Function<RpcException, byte[]> problem,
			Function<HttpReply, Mono<Void>> writer, boolean deferred) {
		Duration first = patient ? PATIENT_HEARTBEAT : Collections.min(List.of(heartbeat, FIRST_HEARTBEAT));
		Flux<Event> events = Flux.create((created) -> {
			this.sink = created;
			Disposable heartbeats = Flux.interval(first, heartbeat, RpcScheduler.TIMERS.get())
				.filter((tick) -> this.taken.isEmpty())
				.subscribe((tick) -> created.next(HEARTBEAT));
			created.onDispose(Disposables.composite(heartbeats, this));
			items.contextWrite(created.contextView()).subscribe(this);
		});
		return events.switchOnFirst((signal, all) -> {
			Event event = signal.get();
			return (event != null && event.failure() != null) ? Mono.<Void>error(event.failure())
					: writer.apply(HttpReply.events(
							all.takeUntil(Event::isLast).doOnNext(this.taken::add).map((next) -> next.bytes(problem)),
							this::written));
		}, !deferred).then();
	}

	@Override
	protected void hookOnSubscribe(Subscription subscription) {
		request(this.ahead);
	}

	@Override
	protected void hookOnNext(byte[] json) {
		if (isDisposed()) {
			return;
		}
		byte[] text = encode(DATA, json);
		this.unread.add(text.length);
		boolean first = this.window == 0;
		this.window = Math.max(1, Math.min(PREFETCH, PREFETCH_BYTES / text.length));
		// At once, because a source that cannot wait loses items without demand
		int missing = first ? takeMissing() : 0;
		emit(new Event(text, null, true));
		requestMore(missing);
	}

	@Override
	protected void hookOnComplete() {
		// The write timeout must also apply to the last event
		this.unread.add(0);
		emit(COMPLETE);
	}

	// A failure becomes an event, so that it does not overtake queued items
	@Override
	protected void hookOnError(Throwable failure) {
		this.unread.add(0);
		emit(new Event(new byte[0], this.decoder.apply(failure), false));
	}

	private void emit(Event event) {
		Objects.requireNonNull(this.sink).next(event);
	}

	private void written() {
		Event event = this.taken.remove();
		if (event.item()) {
			this.unread.remove(event.text().length);
			this.ahead--;
			requestMore(takeMissing());
		}
	}

	// In batches, because a request to another node is a frame
	private int takeMissing() {
		int missing = this.window - this.ahead;
		int batch = (4 * missing >= this.window) ? missing : 0;
		this.ahead += batch;
		return batch;
	}

	private void requestMore(int count) {
		if (count > 0) {
			request(count);
		}
	}

	/**
	 * In JSON a line break is only whitespace, but here it would begin another field.
	 * Some clients also split at the line separators of Unicode, which occur only in
	 * strings.
	 */
	private static byte[] encode(String prefix, byte[] json) {
		ByteArrayOutputStream event = new ByteArrayOutputStream(prefix.length() + json.length + 2);
		event.writeBytes(ascii(prefix));
		int start = 0;
		for (int i = 0; i < json.length; i++) {
			int length = lineBreakLength(json, i);
			if (length > 0) {
				event.write(json, start, i - start);
				char separator = new String(json, i, length, StandardCharsets.UTF_8).charAt(0);
				event.writeBytes(ascii((length == 1) ? " " : "\\u" + HexFormat.of().toHexDigits(separator)));
				start = i + length;
			}
		}
		event.write(json, start, json.length - start);
		event.writeBytes(ascii("\n\n"));
		return event.toByteArray();
	}

	/** Return the bytes of CR, LF, U+0085, U+2028 or U+2029 at a position, or else 0. */
	private static int lineBreakLength(byte[] text, int at) {
		return switch (text[at]) {
			case '\n', '\r' -> 1;
			case (byte) 0xC2 -> (at + 1 < text.length && text[at + 1] == (byte) 0x85) ? 2 : 0;
			case (byte) 0xE2 ->
				(at + 2 < text.length && text[at + 1] == (byte) 0x80 && (text[at + 2] & 0xFE) == 0xA8) ? 3 : 0;
			default -> 0;
		};
	}

	private static byte[] ascii(String text) {
		return text.getBytes(StandardCharsets.US_ASCII);
	}

	private record Event(byte[] text, @Nullable RpcException failure, boolean item) {

		boolean isLast() {
			return this == COMPLETE || this.failure != null;
		}

		byte[] bytes(Function<RpcException, byte[]> problem) {
			return (this.failure != null) ? encode(ERROR, problem.apply(this.failure)) : this.text;
		}

	}

}
