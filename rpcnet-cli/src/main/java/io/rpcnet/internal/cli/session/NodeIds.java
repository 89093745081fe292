package io.rpcnet.internal.cli.session;

import io.rpcnet.internal.cli.json.Json;

/**
 * Interprets the ids that a cluster reports for its nodes.
 */
public final class NodeIds {

	private NodeIds() {
	}

	/**
	 * Return the id of the node in an entry of {@code rpcnet.Node.views}.
	 */
	public static String of(Json entry) {
		return entry.at("node").text("id");
	}

	/**
	 * Return whether an id belongs to an attached worker, which is not a member.
	 */
	public static boolean isAttached(String id) {
		return id.startsWith("attached/");
	}

}
