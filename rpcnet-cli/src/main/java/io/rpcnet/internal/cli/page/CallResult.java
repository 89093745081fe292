package io.rpcnet.internal.cli.page;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.rpcnet.internal.cli.json.Json;

/**
 * Collects the outcome of a call from the form of the web UI. Not thread-safe.
 */
public final class CallResult {

	/** How many items of a stream are shown. */
	public static final int MAX_ITEMS = 20;

	private static final List<String> ERROR_FIELDS = List.of("status", "message", "advice", "type", "business",
			"details", "requestId");

	private final long start = System.nanoTime();

	private final List<Json> items = new ArrayList<>();

	private Json fields = Json.EMPTY;

	/**
	 * Record which node was called.
	 * @param label its label
	 */
	public void calledNode(String label) {
		this.fields = this.fields.with("node", label);
	}

	/**
	 * Add the response, or an item of a stream.
	 * @param item the value
	 */
	public void add(Json item) {
		this.items.add(item);
	}

	/**
	 * Record that a stream was cancelled before it completed.
	 */
	public void truncate() {
		this.fields = this.fields.with("truncated", Json.of(true));
	}

	/**
	 * Record the failure. Earlier items are kept.
	 * @param error the fields of the error, as in an ERROR frame
	 */
	public void fail(Json error) {
		for (String name : ERROR_FIELDS) {
			this.fields = error.at(name).isNull() ? this.fields : this.fields.with(name, error.at(name));
		}
	}

	/**
	 * Return the result for the page.
	 * @return an object with {@code millis}, and with {@code items}, an error or both
	 */
	public Json json() {
		Json result = this.fields.with("millis", Duration.ofNanos(System.nanoTime() - this.start).toMillis());
		return (this.items.isEmpty() && result.has("status")) ? result : result.with("items", Json.of(this.items));
	}

}
