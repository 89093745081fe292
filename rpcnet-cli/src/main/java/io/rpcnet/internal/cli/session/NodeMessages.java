package io.rpcnet.internal.cli.session;

import java.util.regex.Pattern;

/**
 * The parts of messages by which the CLI and the web UI recognize failures that have no
 * separate status. Released nodes send these texts, so they must not change.
 */
public final class NodeMessages {

	/** Marks a denial by a node that does not trust the node that forwarded the call. */
	public static final String UNTRUSTED_DIRECTOR = "'rpcnet.security.directors'";

	/** Marks a denial of a call that has no credentials, rather than invalid ones. */
	public static final String NO_CREDENTIALS = "' requires authentication";

	/** Ends the reason why a node is unreachable if no attempt to connect has failed. */
	public static final Pattern CONNECTING = Pattern.compile(" is (not connected|draining)\\.$");

	/** Splits a recorded exception into its root cause and the frames of that cause. */
	public static final Pattern EXCEPTION = Pattern
		.compile("(?s)(?:.*\\(cause: )?(?<cause>.*?)\\)?, in (?<frames>[\\w$]+\\.[\\w$.<>]+(?:[(, ].*)?)");

	private NodeMessages() {
	}

}
