package io.rpcnet.cli;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cli.connection.Answers;
import io.rpcnet.cli.connection.Connection;
import io.rpcnet.cli.connection.Frame;

/**
 * Calls a method and prints each answer on a line.
 */
final class CallCommand {

	private final Session session;

	CallCommand(Session session) {
		this.session = session;
	}

	void run() {
		List<String> words = this.session.line().words();
		if (words.isEmpty()) {
			throw new MisuseException("'call' needs a method in the form contract.method");
		}
		try (Callee callee = Callee.find(this.session, words.get(0))) {
			call(callee, words.subList(1, words.size()));
		}
	}

	private void call(Callee callee, List<String> words) {
		Method method = callee.method();
		// A stream may be silent for long, and a person can end it
		Duration timeout = (!method.isStream() || this.session.line().has("--timeout")) ? callee.node().timeout()
				: null;
		byte[] metadata = callee.metadata(timeout);
		Connection connection = callee.node().connection();
		Answers answers;
		if (method.isChannel()) {
			answers = new ChannelInput(method, words, this::lines).call(connection, metadata);
		}
		else {
			// One-way methods, too: this way, the node reports a failure
			int type = method.isStream() ? Frame.REQUEST_STREAM : Frame.REQUEST_RESPONSE;
			answers = Answers.call(connection, type, metadata, Payload.of(method, words, this.session));
		}
		print(answers, method, timeout);
	}

	private void print(Answers answers, Method method, @Nullable Duration timeout) {
		byte[] answer = answers.take(timeout);
		while (answer != null) {
			this.session.terminal().print(Payload.decode(answer, method.response()), this.session.json());
			// The time was for the first answer of a stream, as for typed clients
			answer = answers.take(method.isStream() ? null : timeout);
		}
	}

	/**
	 * Open the items of a channel: the data if there is any, otherwise standard input.
	 */
	private Stream<String> lines() {
		String data = this.session.line().value("-d");
		if (data == null || data.equals("-") || data.equals("@-")) {
			return new BufferedReader(new InputStreamReader(this.session.terminal().in(), StandardCharsets.UTF_8))
				.lines();
		}
		return Payload.text(data, this.session.terminal()).lines();
	}

}
