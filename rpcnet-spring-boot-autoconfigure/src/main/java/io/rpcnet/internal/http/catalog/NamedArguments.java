package io.rpcnet.internal.http.catalog;

import java.nio.charset.StandardCharsets;
import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.internal.wire.FrameAllocator;

/**
 * Converts a JSON object of arguments by name to the payload of a method: a single value,
 * or an array in the order of the parameters. Values are copied byte for byte, so that
 * only the service's codec interprets them. Thread-safe.
 *
 * @param parameters the parameters of the method, in order
 * @param json finds the values in a request body
 */
public record NamedArguments(List<Parameter> parameters, ObjectMapper json) {

	private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

	private static final int LONGEST_QUOTED_NAME = 100;

	/**
	 * Create the payload of a call.
	 * @param body the request body; an empty body has no arguments
	 * @return an unpooled buffer, which may share the memory of the body
	 * @throws HttpRejection if the body is not an object of the method's arguments
	 */
	public ByteBuf payload(byte[] body) {
		@Nullable ByteBuf[] values = new ByteBuf[this.parameters.size()];
		try (JsonParser parser = this.json.createParser(body)) {
			if (parser.nextToken() != null) {
				read(parser, body, values);
			}
		}
		catch (JacksonException ex) {
			throw malformed(ex);
		}
		return switch (values.length) {
			case 0 -> Unpooled.EMPTY_BUFFER;
			case 1 -> single(this.parameters.get(0), values[0]);
			default -> array(values);
		};
	}

	private void read(JsonParser parser, byte[] body, @Nullable ByteBuf[] values) {
		// Jackson reads other encodings as characters, which have no byte offset
		if (parser.currentTokenLocation().getByteOffset() < 0) {
			throw invalid("The request body must be encoded in UTF-8.");
		}
		if (!parser.isExpectedStartObjectToken()) {
			throw invalid("The request body must be one JSON object with the arguments by name. " + usage());
		}
		parser.nextToken();
		while (parser.hasToken(JsonToken.PROPERTY_NAME)) {
			int position = position(parser.currentName());
			if (values[position] != null) {
				throw invalid("The argument '%s' occurs more than once.".formatted(parser.currentName()));
			}
			parser.nextToken();
			values[position] = this.parameters.get(position).raw() ? bytes(parser, position) : value(parser, body);
		}
		if (parser.nextToken() != null) {
			throw invalid("The request body must contain only one JSON object.");
		}
	}

	private int position(String name) {
		for (int i = 0; i < this.parameters.size(); i++) {
			if (this.parameters.get(i).name().equals(name)) {
				return i;
			}
		}
		throw invalid(
				"The argument '%s' is unknown. %s".formatted(StringUtils.truncate(name, LONGEST_QUOTED_NAME), usage()));
	}

	private String usage() {
		List<String> names = this.parameters.stream().map(Parameter::name).toList();
		return names.isEmpty() ? "The method has no parameters."
				: "The parameters are '%s'.".formatted(String.join("', '", names));
	}

	// A value ends before the next token. Asking for the end of a string would decode it
	private static ByteBuf value(JsonParser parser, byte[] body) {
		int start = (int) parser.currentTokenLocation().getByteOffset();
		parser.skipChildren();
		parser.nextToken();
		int end = (int) parser.currentTokenLocation().getByteOffset();
		while (isSeparator(body[end - 1])) {
			end--;
		}
		return Unpooled.wrappedBuffer(body, start, end - start);
	}

	private static boolean isSeparator(byte next) {
		return next == ',' || next == ' ' || next == '\t' || next == '\r' || next == '\n';
	}

	private ByteBuf bytes(JsonParser parser, int position) {
		byte[] decoded;
		try {
			decoded = parser.hasToken(JsonToken.VALUE_STRING) ? parser.getBinaryValue() : null;
		}
		catch (JacksonException | IllegalArgumentException ex) {
			decoded = null;
		}
		if (decoded == null) {
			throw notBase64(this.parameters.get(position));
		}
		parser.nextToken();
		return Unpooled.wrappedBuffer(decoded);
	}

	private static ByteBuf single(Parameter parameter, @Nullable ByteBuf value) {
		if (value == null && parameter.raw()) {
			throw notBase64(parameter);
		}
		return (value != null) ? value : Unpooled.wrappedBuffer(NULL);
	}

	// A shorter array lets the service apply the default values of the last parameters
	private ByteBuf array(@Nullable ByteBuf[] values) {
		int count = 0;
		int size = 2;
		for (int i = 0; i < values.length; i++) {
			ByteBuf value = values[i];
			count = (value != null) ? i + 1 : count;
			size += 1 + ((value != null) ? value.readableBytes() : NULL.length);
		}
		ByteBuf array = FrameAllocator.INSTANCE.heapBuffer(size).writeByte('[');
		for (int i = 0; i < count; i++) {
			ByteBuf value = values[i];
			if (value == null && this.parameters.get(i).defaulted()) {
				throw invalid("The argument '%s' is missing. Its default value applies only if '%s' is omitted as well."
					.formatted(this.parameters.get(i).name(), this.parameters.get(count - 1).name()));
			}
			if (i > 0) {
				array.writeByte(',');
			}
			array.writeBytes((value != null) ? value : Unpooled.wrappedBuffer(NULL));
		}
		return array.writeByte(']');
	}

	// Jackson's messages quote the body, and rejections are logged
	private static HttpRejection malformed(JacksonException failure) {
		if (failure instanceof StreamConstraintsException) {
			return invalid("The request body is nested too deeply, or has too long a number or name: "
					+ failure.getOriginalMessage().replaceAll(", from `.*`", "") + ".");
		}
		TokenStreamLocation location = failure.getLocation();
		return invalid("The request body is not valid JSON in UTF-8%s.".formatted((location != null)
				? " (line %d, column %d)".formatted(location.getLineNr(), location.getColumnNr()) : ""));
	}

	private static HttpRejection notBase64(Parameter parameter) {
		return invalid("The argument '%s' must be a string in Base64.".formatted(parameter.name()));
	}

	private static HttpRejection invalid(String message) {
		return new HttpRejection(HttpStatus.BAD_REQUEST, message);
	}

	/**
	 * A parameter of the method.
	 *
	 * @param name its name
	 * @param raw whether it is the only parameter and its payload is raw bytes, which a
	 * request has as a string in Base64
	 * @param defaulted whether it has a default value for which null cannot stand in
	 */
	record Parameter(String name, boolean raw, boolean defaulted) {

	}

}
