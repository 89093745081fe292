package io.rpcnet.internal.cli.session;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.Answers;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.connection.Connection;
import io.rpcnet.internal.cli.connection.Frame;
import io.rpcnet.internal.cli.connection.RequestMetadata;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;

/**
 * Calls the built-in services of a connected node.
 *
 * @param connection the connection
 * @param timeout how long to wait for a response
 */
public record NodeClient(Connection connection, Duration timeout) implements AutoCloseable {

	/**
	 * Call a method that has one response.
	 * @param route the contract and the method
	 * @param argument the only argument, or null if there is none
	 * @return the response, or JSON null if there is none
	 * @throws CallFailedException if the call fails
	 */
	public Json request(String route, @Nullable Json argument) {
		return read(begin(route, argument));
	}

	/**
	 * Return a view of this node.
	 */
	public Json view(String name) {
		return request("rpcnet.Node.view", Json.of(name));
	}

	/**
	 * Request views of all nodes of the cluster, at the same time.
	 * @param names the names of the views
	 * @return for each view, an entry for each node
	 */
	public List<List<Json>> views(String... names) {
		List<Answers> begun = Stream.of(names).map((name) -> begin("rpcnet.Node.views", Json.of(name))).toList();
		return begun.stream().map((responses) -> read(responses).items()).toList();
	}

	private Answers begin(String route, @Nullable Json argument) {
		byte[] data = (argument != null) ? argument.toString().getBytes(StandardCharsets.UTF_8) : Frame.NOTHING;
		return Answers.call(this.connection, Frame.REQUEST_RESPONSE,
				RequestMetadata.ofRequest(route, 0, this.timeout, false), data);
	}

	private Json read(Answers responses) {
		byte[] response = responses.take(this.timeout);
		try {
			return (response != null) ? JsonReader.read(new String(response, StandardCharsets.UTF_8)) : Json.NULL;
		}
		catch (JsonReader.JsonException ex) {
			throw new CallFailedException("INTERNAL", "The response is not JSON: %s.".formatted(ex.getMessage()),
					"Check that %s is an RpcNet node.".formatted(this.connection.address()));
		}
	}

	@Override
	public void close() {
		this.connection.close();
	}

}
