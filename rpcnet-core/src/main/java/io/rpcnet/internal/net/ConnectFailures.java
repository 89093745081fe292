package io.rpcnet.internal.net;

import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeoutException;

import io.netty.handler.ssl.NotSslRecordException;
import io.rsocket.RSocketErrorException;

import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.tls.TlsFailures;
import io.rpcnet.internal.wire.RemoteFailure;

/**
 * Explains why a connection was not opened.
 */
public final class ConnectFailures {

	private static final int MAX_LENGTH = 300;

	/** The JDK uses the same exception for other failures to connect. */
	private static final String CONNECTION_REFUSED = "refused";

	private ConnectFailures() {
	}

	/**
	 * Explain a failure to connect.
	 * @param failure what RSocket or the network reports
	 * @return one line of bounded length, to be put after the peer's address
	 */
	public static String of(Throwable failure) {
		if (failure instanceof RSocketErrorException error) {
			return "rejected the connection: " + line(RemoteFailure.of(error).message());
		}
		if (failure instanceof ClosedChannelException) {
			return "closed the connection without sending any data.";
		}
		if (failure instanceof TimeoutException) {
			return "does not respond.";
		}
		if (failure instanceof NotSslRecordException) {
			// Its message contains all the bytes received
			return "does not use TLS.";
		}
		String certificate = TlsFailures.of(failure);
		if (certificate != null) {
			return certificate;
		}
		if (failure instanceof ConnectException && String.valueOf(failure.getMessage()).contains(CONNECTION_REFUSED)) {
			return "cannot be reached: connection refused.";
		}
		return "cannot be reached: "
				+ line(String.valueOf((failure instanceof ConnectException) ? failure.getMessage() : failure));
	}

	private static String line(String text) {
		StringBuilder line = new StringBuilder();
		text.codePoints()
			.limit(MAX_LENGTH)
			.map((point) -> Printable.isPrintable(Character.toString(point)) ? point : ' ')
			.forEach(line::appendCodePoint);
		return line.toString();
	}

}
