package io.rpcnet.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cli.connection.Frame;
import io.rpcnet.cli.json.Json;
import io.rpcnet.cli.json.JsonReader;

/**
 * Turns values into the bytes of payloads, and back.
 */
final class Payload {

	private Payload() {
	}

	/**
	 * Return the first payload of a call.
	 * @param words the arguments
	 * @param session has the option {@code -d}, which replaces the words
	 */
	static byte[] of(Method method, List<String> words, Session session) {
		String data = session.line().value("-d");
		List<Method.Parameter> parameters = method.parameters();
		Schema type = (parameters != null && parameters.size() == 1) ? parameters.get(0).type() : Schema.ANYTHING;
		Json value = (data != null) ? type.readData(text(data, session.terminal()).strip(), "the data")
				: MethodArguments.read(method, words);
		return (value != null) ? encode(value, type) : Frame.NOTHING;
	}

	/**
	 * Return data that is given by itself, in a file or on standard input.
	 */
	static String text(String data, Terminal terminal) {
		try {
			if (data.equals("-") || data.equals("@-")) {
				return new String(terminal.in().readAllBytes(), StandardCharsets.UTF_8);
			}
			return data.startsWith("@") ? Files.readString(Path.of(data.substring(1))) : data;
		}
		catch (IOException ex) {
			throw new MisuseException("the data in '%s' cannot be read".formatted(data));
		}
	}

	static byte[] encode(Json value, Schema type) {
		return type.isBinary() ? Base64.getDecoder().decode(value.text())
				: value.toString().getBytes(StandardCharsets.UTF_8);
	}

	/**
	 * Read an answer.
	 */
	static Json decode(byte[] answer, @Nullable Schema type) {
		if (type == null || !type.isBinary()) {
			try {
				return JsonReader.read(new String(answer, StandardCharsets.UTF_8));
			}
			catch (JsonReader.JsonException ex) {
				// Bytes of a server whose catalogue is unknown
			}
		}
		return Json.of(Base64.getEncoder().encodeToString(answer));
	}

}
