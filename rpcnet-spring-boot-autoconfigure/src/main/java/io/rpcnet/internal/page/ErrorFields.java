package io.rpcnet.internal.page;

import io.rsocket.RSocketErrorException;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;

/**
 * Converts a failure to the JSON of an ERROR frame.
 */
final class ErrorFields {

	private ErrorFields() {
	}

	static Json of(Throwable failure) {
		RpcStatus status = (failure instanceof RpcException known) ? known.status() : RpcStatus.INTERNAL;
		return received(failure).with("status", status.name()).with("message", String.valueOf(failure.getMessage()));
	}

	/** The frame has the details of a business error, with every digit. */
	private static Json received(Throwable failure) {
		try {
			return (failure.getCause() instanceof RSocketErrorException frame)
					? JsonReader.read(String.valueOf(frame.getMessage())) : Json.EMPTY;
		}
		catch (JsonReader.JsonException ex) {
			// Errors of the connection are plain text
			return Json.EMPTY;
		}
	}

}
