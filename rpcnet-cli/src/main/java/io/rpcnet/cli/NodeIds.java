package io.rpcnet.cli;

/**
 * Interprets the ids that a cluster reports for its nodes.
 */
final class NodeIds {

	private NodeIds() {
	}

	/**
	 * Return whether an id belongs to an attached worker, which is not a member.
	 */
	static boolean isAttached(String id) {
		return id.startsWith("attached/");
	}

}
