package io.rpcnet.internal.cli.session;

/**
 * The parts of messages by which the CLI and the web UI recognize failures that have no
 * separate status. Released nodes send these texts, so they must not change.
 */
public final class NodeMessages {

	/** Marks a denial by a node that does not trust the node that forwarded the call. */
	public static final String UNTRUSTED_DIRECTOR = "'rpcnet.security.directors'";

	private NodeMessages() {
	}

}
