package io.rpcnet.internal.gossip;

import java.util.HashSet;
import java.util.Set;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.fdetector.FailureDetector;
import io.scalecube.cluster.fdetector.FailureDetectorEvent;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Holds back the suspicion that a member has failed, if any message came from it recently
 * or comes in the next rounds. The engine's detector suspects each member that does not
 * answer one question within half a second. Runs on the thread of the engine.
 *
 * @see "A. Dadgar, J. Phillips, J. Currey, Lifeguard: Local Health Awareness for More
 * Accurate Failure Detection, 2018"
 */
final class LifeguardFailureDetector implements FailureDetector {

	/** How many rounds a late member gets to answer before it is suspected. */
	static final int GRACE = 2;

	private final FailureDetector detector;

	private final Rounds rounds;

	private final LivenessTracker signs;

	private final Suspicions suspicions;

	private final Set<Member> doubtful = new HashSet<>();

	LifeguardFailureDetector(FailureDetector detector, Rounds rounds, LivenessTracker signs, Suspicions suspicions) {
		this.detector = detector;
		this.rounds = rounds;
		this.signs = signs;
		this.suspicions = suspicions;
	}

	@Override
	public void start() {
		this.detector.start();
	}

	@Override
	public void stop() {
		this.detector.stop();
	}

	@Override
	public Flux<FailureDetectorEvent> listen() {
		return this.detector.listen().flatMap(this::judge);
	}

	private Mono<FailureDetectorEvent> judge(FailureDetectorEvent event) {
		Member member = event.member();
		switch (event.status()) {
			case SUSPECT -> {
				return suspect(event);
			}
			// Another member may have asked it
			case ALIVE -> this.signs.heard(member.address());
			// Another process answers at its address
			default -> this.signs.gone(member);
		}
		return Mono.just(event);
	}

	private Mono<FailureDetectorEvent> suspect(FailureDetectorEvent event) {
		Member member = event.member();
		if (this.signs.isHeard(member) || !this.doubtful.add(member)) {
			return Mono.empty();
		}
		return Mono.create((sink) -> this.rounds.after(GRACE, () -> {
			this.doubtful.remove(member);
			if (this.signs.isHeard(member)) {
				sink.success();
			}
			else {
				this.suspicions.suspected(member);
				sink.success(event);
			}
		}));
	}

}
