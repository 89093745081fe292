package io.rpcnet.behaviour;

import java.util.concurrent.Flow;

import reactor.core.publisher.FluxSink;

/**
 * Parses the lines of a response as server-sent events.
 */
public final class EventParser implements Flow.Subscriber<String> {

	private final FluxSink<Event> events;

	private String name;

	private String data;

	EventParser(FluxSink<Event> events) {
		this.events = events;
	}

	@Override
	public void onSubscribe(Flow.Subscription lines) {
		this.events.onCancel(lines::cancel);
		lines.request(Long.MAX_VALUE);
	}

	@Override
	public void onNext(String line) {
		if (line.startsWith("event: ")) {
			this.name = line.substring("event: ".length());
		}
		else if (line.startsWith("data: ")) {
			this.data = line.substring("data: ".length());
		}
		else if (line.isEmpty()) {
			this.events.next(new Event(this.name, this.data));
			this.name = null;
			this.data = null;
		}
	}

	@Override
	public void onError(Throwable failure) {
		// The exchange reports it
	}

	@Override
	public void onComplete() {
		this.events.complete();
	}

	/**
	 * An event. An item has no name, and a heartbeat has neither name nor data.
	 */
	public record Event(String name, String data) {

		public static final Event HEARTBEAT = new Event(null, null);

	}

}
