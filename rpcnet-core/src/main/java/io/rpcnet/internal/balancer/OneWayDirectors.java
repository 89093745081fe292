package io.rpcnet.internal.balancer;

import java.util.List;

import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.connection.control.Attachment.Confirmation;

/**
 * Decides which directors get one-way calls. A director that has just started lacks the
 * attached workers. It rejects other calls, which then go to a director with more
 * workers, but it cannot reject a one-way call.
 */
final class OneWayDirectors {

	private OneWayDirectors() {
	}

	/**
	 * Return whether another director is more likely to have the worker of a call.
	 * @param director the connection to a director of this region
	 * @param all the connections to all directors
	 */
	static boolean avoids(NodeConnection director, List<NodeConnection> all) {
		Confirmation announced = director.announced();
		if (announced == null) {
			return false;
		}
		if (all.stream()
			.anyMatch((other) -> other.isResponsive() && !director.readiness().isBetterThan(other.readiness())
					&& other.attachedWorkers() > announced.workers())) {
			return true;
		}
		// The client may be about to reach a better director
		return announced.attaches() && director.isNew() && !DirectorSpreader.hasReached(announced.ids(), all)
				&& (announced.workers() == 0 || all.stream().anyMatch(NodeConnection::isConnecting));
	}

}
