package io.rpcnet.internal.gossip;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.fdetector.FailureDetector;
import io.scalecube.cluster.fdetector.FailureDetectorEvent;
import io.scalecube.cluster.membership.MemberStatus;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/**
 * A failure detector whose results the test supplies.
 */
final class TestFailureDetector implements FailureDetector {

	private final Sinks.Many<FailureDetectorEvent> found = Sinks.many().multicast().directBestEffort();

	void find(Member member, MemberStatus status) {
		this.found
			.tryEmitNext((FailureDetectorEvent) GossipFrames.make("fdetector.FailureDetectorEvent", member, status))
			.orThrow();
	}

	@Override
	public void start() {
	}

	@Override
	public void stop() {
	}

	@Override
	public Flux<FailureDetectorEvent> listen() {
		return this.found.asFlux();
	}

}
