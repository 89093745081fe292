package io.rpcnet.internal.cli.session;

/**
 * Interprets the ids that a cluster reports for its nodes.
 */
public final class NodeIds {

	private NodeIds() {
	}

	/**
	 * Return whether an id belongs to an attached worker, which is not a member.
	 */
	public static boolean isAttached(String id) {
		return id.startsWith("attached/");
	}

}
