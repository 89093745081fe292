package io.rpcnet.internal.wire;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;

/**
 * The metadata entry with the headers that a propagator writes beside the trace context:
 * {@code baggage}, {@code tracestate} and remote fields. Each line is {@code name:value}.
 *
 * @see "W3C Baggage; W3C Trace Context"
 */
public final class Baggage {

	public static final String MIME_TYPE = "message/x.rpcnet.baggage.v0";

	/** Room for the 8,192 bytes that W3C allows, and the same values as remote fields. */
	public static final int MAX_BYTES = 16 * 1024;

	/** The name of an HTTP header, in lower case. */
	private static final Pattern NAME = Pattern.compile("[a-z0-9!#$%&'*+.^_`|~-]+");

	private Baggage() {
	}

	/**
	 * Write the entry.
	 * @param headers the values by name, in lower case
	 * @param dropped receives the name of each header that is invalid or does not fit
	 * @return the text, or null if there is no header
	 */
	public static @Nullable String encode(Map<String, String> headers, Consumer<String> dropped) {
		List<String> lines = new ArrayList<>();
		int bytes = -1;
		// The shortest first, so that one long value does not displace the others
		List<Map.Entry<String, String>> sorted = new ArrayList<>(headers.entrySet());
		sorted.sort(Comparator.comparingInt((header) -> header.getValue().length()));
		for (Map.Entry<String, String> header : sorted) {
			String line = header.getKey() + ":" + header.getValue();
			int total = bytes + 1 + ByteBufUtil.utf8Bytes(line);
			if (total <= MAX_BYTES && isValid(header.getKey(), header.getValue())) {
				lines.add(line);
				bytes = total;
			}
			else {
				dropped.accept(header.getKey());
			}
		}
		return lines.isEmpty() ? null : String.join("\n", lines);
	}

	/**
	 * Read the entry. Invalid lines are skipped.
	 * @return the values by name, in lower case
	 */
	public static Map<String, String> decode(String text) {
		Map<String, String> headers = new HashMap<>();
		for (String line : text.split("\n")) {
			int colon = Math.max(0, line.indexOf(':'));
			String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
			if (isValid(name, line)) {
				headers.put(name, line.substring(colon + 1).strip());
			}
		}
		return headers;
	}

	// Values are written to logs and to HTTP headers
	private static boolean isValid(String name, String value) {
		return NAME.matcher(name).matches() && value.chars().noneMatch((c) -> c != '\t' && Character.isISOControl(c));
	}

}
