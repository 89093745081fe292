package io.rpcnet.internal.cli.diagnosis;

import java.util.stream.Stream;

/**
 * The kinds of failure, as {@code CallFailure.Reason} of the nodes describes them.
 */
enum Reason {

	EXCEPTION, TIMEOUT, LIMIT, DENIED, UNKNOWN_METHOD, PAYLOAD, FIELD, NESTED, REMOTE, LOST, NO_NODE, TOKEN, KEYS,

	/** A reason of a newer node. */
	OTHER;

	static Reason of(String name) {
		return Stream.of(values()).filter((reason) -> reason.name().equals(name)).findFirst().orElse(OTHER);
	}

}
