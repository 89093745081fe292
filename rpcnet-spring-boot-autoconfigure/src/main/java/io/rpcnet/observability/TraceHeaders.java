package io.rpcnet.observability;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.wire.Baggage;
import io.rpcnet.internal.wire.TraceParent;

/**
 * Trace headers for propagators, in W3C's format or either of B3's, and baggage. Not
 * thread-safe.
 *
 * @see "W3C Trace Context; Zipkin's B3 propagation"
 */
final class TraceHeaders {

	private static final String W3C = "traceparent";

	private static final String B3 = "b3";

	private static final String B3_PREFIX = "x-b3-";

	private static final String B3_TRACE_ID = "x-b3-traceid";

	private static final String B3_SPAN_ID = "x-b3-spanid";

	private static final String B3_SAMPLED = "x-b3-sampled";

	private static final HexFormat hex = HexFormat.of();

	private final @Nullable TraceParent caller;

	/** The headers that are not part of the trace context, by lower-case name. */
	private Map<String, String> baggage;

	private @Nullable TraceParent w3c;

	private final Map<String, String> b3 = new HashMap<>();

	/**
	 * Create the headers.
	 * @param caller the trace to read, or null to write one
	 * @param baggage the baggage entry to read, or null
	 */
	TraceHeaders(@Nullable TraceParent caller, @Nullable String baggage) {
		this.caller = caller;
		this.baggage = (baggage != null) ? Baggage.decode(baggage) : Map.of();
	}

	@Nullable String get(String key) {
		String name = key.toLowerCase(Locale.ROOT);
		if (!name.equals(W3C) && !isB3(name)) {
			return this.baggage.get(name);
		}
		return (this.caller != null) ? get(this.caller, name) : null;
	}

	private static boolean isB3(String name) {
		return name.equals(B3) || name.startsWith(B3_PREFIX);
	}

	private static @Nullable String get(TraceParent caller, String key) {
		return switch (key) {
			case W3C -> w3c(caller);
			case B3 -> b3(caller);
			case B3_TRACE_ID -> caller.traceId();
			case B3_SPAN_ID -> caller.spanIdText();
			case B3_SAMPLED -> sampled(caller);
			default -> null;
		};
	}

	private static @Nullable String w3c(TraceParent caller) {
		// W3C's header cannot express an undecided sampling
		return (caller.flags() != TraceParent.UNDECIDED)
				? "00-" + caller.traceId() + "-" + caller.spanIdText() + "-" + hex.toHexDigits((byte) caller.flags())
				: null;
	}

	private static String b3(TraceParent caller) {
		String sampled = sampled(caller);
		return caller.traceId() + "-" + caller.spanIdText() + ((sampled != null) ? "-" + sampled : "");
	}

	private static @Nullable String sampled(TraceParent caller) {
		if (caller.isSampled()) {
			return "1";
		}
		return caller.isUnsampled() ? "0" : null;
	}

	static void write(@Nullable TraceHeaders headers, String key, String value) {
		if (headers != null) {
			headers.set(key, value);
		}
	}

	void set(String key, String value) {
		String name = key.toLowerCase(Locale.ROOT);
		if (name.equals(W3C)) {
			this.w3c = read(value.split("-"), 1);
		}
		else if (isB3(name)) {
			this.b3.put(name, value);
		}
		else if (!value.isEmpty()) {
			if (this.baggage.isEmpty()) {
				this.baggage = new HashMap<>();
			}
			this.baggage.put(name, value);
		}
	}

	/** Return the entry with all other headers that a propagator has written, or null. */
	@Nullable String writtenBaggage(String route, WarningThrottle warnings) {
		return this.baggage.isEmpty() ? null : Baggage.encode(this.baggage,
				(name) -> warnings.warn("Dropped the header {}: {}", "'%s' of a call to '%s'".formatted(name, route),
						"baggage is limited to %d bytes, and must not contain control characters"
							.formatted(Baggage.MAX_BYTES)));
	}

	/**
	 * Return the trace that a propagator has written, or null if the call header cannot
	 * carry it.
	 */
	@Nullable TraceParent written() {
		if (this.w3c != null) {
			return this.w3c;
		}
		String single = this.b3.get(B3);
		return (single != null) ? read(single.split("-"), 0) : severalB3();
	}

	private @Nullable TraceParent severalB3() {
		String traceId = this.b3.get(B3_TRACE_ID);
		String spanId = this.b3.get(B3_SPAN_ID);
		return (traceId != null && spanId != null)
				? read(new String[] { traceId, spanId, this.b3.getOrDefault(B3_SAMPLED, "0") }, 0) : null;
	}

	private static @Nullable TraceParent read(String[] parts, int from) {
		if (parts.length < from + 2) {
			return null;
		}
		String decision = (parts.length > from + 2) ? parts[from + 2] : "0";
		try {
			TraceParent read = TraceParent.of(parts[from], parts[from + 1],
					decision.equals("d") ? TraceParent.SAMPLED : Integer.parseInt(decision, 16) & 0xFF);
			return read.isValid() ? read : null;
		}
		catch (IllegalArgumentException ex) {
			// A format of the propagator's own, which the call header cannot carry
			return null;
		}
	}

}
