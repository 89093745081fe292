package io.rpcnet.cli;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

import io.rpcnet.internal.cli.call.Callee;
import io.rpcnet.internal.cli.call.Payload;
import io.rpcnet.internal.cli.connection.Answers;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.connection.Frame;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.page.CallResult;
import io.rpcnet.internal.cli.session.Target;

/**
 * A call from the form of the web UI.
 *
 * @param form the {@code route}, the {@code version}, whether the method returns a
 * {@code stream}, and the payload as {@code arguments}
 */
record PageCall(Json form) {

	Json run(Target target) {
		CallResult result = new CallResult();
		try (Callee callee = Callee.find(target, this.form.text("route"), (int) this.form.number("version"))) {
			call(callee, result);
		}
		catch (CallFailedException ex) {
			result.fail(ex.error());
		}
		return result.json();
	}

	private void call(Callee callee, CallResult result) {
		Duration timeout = callee.node().timeout();
		boolean stream = this.form.at("stream").isTrue();
		Answers responses = Answers.call(callee.node().connection(),
				stream ? Frame.REQUEST_STREAM : Frame.REQUEST_RESPONSE, callee.metadata(timeout),
				this.form.text("arguments").getBytes(StandardCharsets.UTF_8));
		long deadline = System.nanoTime() + timeout.toNanos();
		byte[] item = responses.take(timeout);
		for (int count = 0; item != null; count++) {
			if (count == CallResult.MAX_ITEMS) {
				result.truncate();
				return;
			}
			result.add(Payload.decode(item, callee.method().response()));
			try {
				item = stream ? responses.take(Duration.ofNanos(Math.max(0, deadline - System.nanoTime()))) : null;
			}
			catch (CallFailedException ex) {
				if (!ex.status().equals("DEADLINE_EXCEEDED")) {
					throw ex;
				}
				result.truncate();
				return;
			}
		}
	}

}
