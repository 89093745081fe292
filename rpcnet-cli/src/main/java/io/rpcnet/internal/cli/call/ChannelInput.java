package io.rpcnet.internal.cli.call;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.Answers;
import io.rpcnet.internal.cli.connection.Connection;
import io.rpcnet.internal.cli.connection.Frame;
import io.rpcnet.internal.cli.input.ItemReader;
import io.rpcnet.internal.cli.input.Source;
import io.rpcnet.internal.cli.input.Words;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.schema.InvalidValueException;
import io.rpcnet.internal.cli.schema.Schema;
import io.rpcnet.internal.cli.schema.Validator;
import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Sends the payloads of a channel. Items on the command line are all validated before the
 * call starts. Items from a file or standard input are validated and sent as they arrive.
 */
public final class ChannelInput {

	private final Method method;

	private final Schema type;

	private final Session session;

	private final Validator validator;

	/** The payloads from the command line. */
	private final Queue<byte[]> prepared = new ArrayDeque<>();

	private @Nullable ItemReader reader;

	private long count;

	public ChannelInput(Method method, Session session) {
		this.method = method;
		this.type = (method.item() != null) ? method.item() : Schema.ANYTHING;
		this.session = session;
		this.validator = Payload.validator(session);
	}

	/**
	 * Start the call. Another thread sends the items while this one prints responses.
	 * @param words the method's arguments, or the items if it has no other parameters
	 */
	public Answers call(List<String> words, Connection connection, byte[] metadata) {
		prepare(words);
		byte[] first = next();
		Answers responses = Answers.call(connection, Frame.REQUEST_CHANNEL, metadata,
				(first != null) ? first : Frame.NOTHING);
		Thread thread = new Thread(() -> send(responses), "rpcnet-input");
		thread.setDaemon(true);
		thread.start();
		return responses;
	}

	private void prepare(List<String> words) {
		DataOption data = DataOption.of(this.session);
		if (!this.method.parameters().isEmpty()) {
			this.prepared
				.add(Payload.encode(MethodArguments.read(this.method, words, this.validator), Schema.ANYTHING));
		}
		else if (data != null) {
			data.requireAlone(words);
		}
		else if (!words.isEmpty()) {
			for (String word : words) {
				Words.requireDecoded(word);
				this.prepared.add(encode(Words.read(word, this.type, nextName())));
			}
			return;
		}
		this.reader = new ItemReader((data != null) ? data.open() : Source.standardInput(this.session.terminal().in()),
				this.type);
		if (data != null && data.isInline()) {
			for (byte[] item = read(); item != null; item = read()) {
				this.prepared.add(item);
			}
		}
	}

	private byte @Nullable [] next() {
		return this.prepared.isEmpty() ? read() : this.prepared.remove();
	}

	private byte @Nullable [] read() {
		Json item = (this.reader != null) ? this.reader.next(nextName()) : null;
		return (item != null) ? encode(item) : null;
	}

	private String nextName() {
		return "item " + (this.count + 1);
	}

	private byte[] encode(Json item) {
		if (item.isNull()) {
			throw new InvalidValueException(nextName() + " is null, but the items of a channel cannot be null");
		}
		this.validator.validate(item, this.type, nextName());
		byte[] payload = Payload.encode(item, this.type);
		this.count++;
		return payload;
	}

	private void send(Answers responses) {
		try {
			for (byte[] item = next(); item != null; item = next()) {
				responses.send(item);
			}
			responses.complete();
		}
		catch (InvalidValueException ex) {
			responses.abort(new UsageException("%s; the call was cancelled after %d item%s".formatted(ex.getMessage(),
					this.count, (this.count == 1) ? "" : "s")));
		}
		catch (RuntimeException ex) {
			responses.abort(ex);
		}
	}

}
