package io.rpcnet.internal.gossip;

import io.scalecube.cluster.fdetector.FailureDetectorImpl;
import io.scalecube.cluster.membership.MembershipProtocolImpl;
import io.scalecube.cluster.metadata.MetadataStoreImpl;
import io.scalecube.cluster.transport.api.Message;
import reactor.core.scheduler.Scheduler;

/**
 * Passes each received message to the decorators of the engine that depend on it. Runs on
 * the thread of the engine, before the engine handles the message.
 *
 * @param liveness tracks which members are responsive
 * @param throttle remembers the records that need no gossip
 * @param metadata requests the metadata of new members
 * @param engine the thread of the engine
 */
record MessageObserver(LivenessTracker liveness, GossipThrottle throttle, CachingMetadataStore metadata,
		Scheduler engine) {

	/**
	 * Marks the SYNC of a member that the cluster has known for some time, so that a new
	 * node does not gossip it. With a headless service, all members send one to a new
	 * pod.
	 */
	static final String ESTABLISHED = "established";

	/**
	 * Handle a message.
	 * @param joining whether this node is new, so that it has no news for other members
	 */
	void received(Message message, boolean joining) {
		String qualifier = message.qualifier();
		boolean memberList = MembershipProtocolImpl.SYNC_ACK.equals(qualifier);
		// A member that cannot hear this node has removed it, but keeps sending it SYNC
		if (!MembershipProtocolImpl.SYNC.equals(qualifier)) {
			this.liveness.recordMessage(message.sender());
		}
		if (FailureDetectorImpl.PING_ACK.equals(qualifier)) {
			this.liveness.recordResponse(message.sender());
		}
		if (joining && (memberList || message.header(ESTABLISHED) != null)) {
			this.throttle.remember(MembershipRecords.of(message));
		}
		if (memberList || MetadataStoreImpl.GET_METADATA_REQ.equals(qualifier)) {
			// After the engine has handled the message
			Rounds.unlessClosed(() -> this.engine.schedule(() -> this.metadata.expedite(message.sender())));
		}
	}

}
