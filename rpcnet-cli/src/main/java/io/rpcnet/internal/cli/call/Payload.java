package io.rpcnet.internal.cli.call;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.Frame;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.schema.InvalidValueException;
import io.rpcnet.internal.cli.schema.Schema;
import io.rpcnet.internal.cli.schema.Validator;
import io.rpcnet.internal.cli.session.Session;

/**
 * Converts values to the bytes of payloads, and back.
 */
public final class Payload {

	private static final String UNTYPED = "%s. The arguments are therefore sent unchecked and by position, as JSON if "
			+ "they are valid JSON and otherwise as strings. Names, as in name=value, become part of the value, "
			+ "and a parameter of bytes receives JSON text, including its quotes";

	private Payload() {
	}

	/**
	 * Return the payload of a call that is not a channel.
	 * @param words the arguments
	 * @param session has the {@code -d} option, the alternative to the words
	 * @throws InvalidValueException if the service would not receive what was typed
	 */
	public static byte[] of(Method method, List<String> words, Session session) {
		Schema type = (method.parameters().size() == 1) ? method.parameters().get(0).type() : Schema.ANYTHING;
		DataOption data = DataOption.of(session);
		Validator validator = validator(session);
		if (method.whyUnknown() != null && (data != null || !words.isEmpty())) {
			validator.warn(UNTYPED.formatted(method.whyUnknown()));
		}
		if (data == null) {
			return encode(MethodArguments.read(method, words, validator), type);
		}
		data.requireAlone(words);
		return (type.isBinary() && !data.isInline()) ? data.open().bytes()
				: encode(new DataArguments(method, validator).read(data.text()), type);
	}

	static Validator validator(Session session) {
		return new Validator(session.line().has("--allow-unknown"),
				(warning) -> session.terminal().warn("Warning: %s.", warning));
	}

	/**
	 * Encode a value, or nothing for null.
	 */
	static byte[] encode(@Nullable Json value, Schema type) {
		if (value == null) {
			return Frame.NOTHING;
		}
		if (!type.isBinary()) {
			return value.toString().getBytes(StandardCharsets.UTF_8);
		}
		byte[] bytes = decodeBase64(value);
		if (bytes == null) {
			throw new InvalidValueException("bytes in JSON must be a Base64 string; to send a file, use @FILE");
		}
		return bytes;
	}

	/**
	 * Return the bytes in a Base64 string, or null for any other value.
	 */
	public static byte @Nullable [] decodeBase64(Json value) {
		try {
			return (value instanceof Json.Text) ? Base64.getDecoder().decode(value.text()) : null;
		}
		catch (IllegalArgumentException ex) {
			return null;
		}
	}

	/**
	 * Decode a response. Bytes become a Base64 string.
	 */
	public static Json decode(byte[] response, @Nullable Schema type) {
		return decode(response, type != null && type.isBinary());
	}

	/**
	 * Decode a response.
	 * @param binary whether its method is known to return bytes instead of JSON
	 */
	public static Json decode(byte[] response, boolean binary) {
		if (!binary) {
			try {
				return JsonReader.read(new String(response, StandardCharsets.UTF_8));
			}
			catch (JsonReader.JsonException ex) {
				// Bytes from a server whose catalog is not available
			}
		}
		return Json.of(Base64.getEncoder().encodeToString(response));
	}

}
