package io.rpcnet.internal.http.catalog;

import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.fuzz.Cost;
import io.rpcnet.fuzz.FuzzTarget;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.http.catalog.NamedArguments.Parameter;

/**
 * Fuzzes the reader of the arguments of a call over HTTP.
 */
public final class NamedArgumentsFuzzTarget {

	private static final ObjectMapper json = PayloadCodecs.jsonMapper();

	private static final NamedArguments three = new NamedArguments(List.of(new Parameter("a", false, false),
			new Parameter("b", false, true), new Parameter("c", false, false)), json);

	private static final NamedArguments raw = new NamedArguments(List.of(new Parameter("a", true, false)), json);

	private NamedArgumentsFuzzTarget() {
	}

	/**
	 * Load all classes before the first input is timed.
	 */
	public static void fuzzerInitialize() {
		FuzzTarget.NAMED_ARGUMENTS.replay();
	}

	/**
	 * Process an input.
	 * @param input a request body
	 */
	public static void fuzzerTestOneInput(byte[] input) {
		Cost.check(input, () -> {
			convert(raw, input);
			ByteBuf payload = convert(three, input);
			if (payload != null) {
				requireArray(ByteBufUtil.getBytes(payload));
			}
		});
	}

	private static @Nullable ByteBuf convert(NamedArguments arguments, byte[] input) {
		try {
			return arguments.payload(input);
		}
		catch (HttpRejection ex) {
			if (ex.httpStatus() != HttpStatus.BAD_REQUEST) {
				throw ex;
			}
			return null;
		}
	}

	// No value may end its array, or add an argument to it
	private static void requireArray(byte[] payload) {
		try (JsonParser parser = json.createParser(payload)) {
			parser.nextToken();
			int count = 0;
			while (parser.nextToken() != JsonToken.END_ARRAY) {
				parser.skipChildren();
				count++;
			}
			if (count > 3 || parser.nextToken() != null) {
				throw new AssertionError("The payload is not an array of the arguments");
			}
		}
	}

}
