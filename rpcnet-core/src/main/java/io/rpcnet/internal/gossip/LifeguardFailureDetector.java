package io.rpcnet.internal.gossip;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.fdetector.FailureDetectorEvent;
import reactor.core.publisher.Mono;

/**
 * Suppresses the suspicion of a member if any message from it arrived recently, or
 * arrives in the next rounds, in which it is probed again. The engine's detector suspects
 * each member that misses one PING_ACK for half a second. Runs on the thread of the
 * engine.
 *
 * @see "A. Dadgar, J. Phillips, J. Currey, Lifeguard: Local Health Awareness for More
 * Accurate Failure Detection, 2018"
 */
final class LifeguardFailureDetector {

	/** How many rounds a slow member gets to respond before it is suspected. */
	static final int GRACE = 2;

	private final Rounds rounds;

	private final LivenessTracker liveness;

	private final Suspicions suspicions;

	private final Consumer<Member> probe;

	private final Set<Member> doubtful = new HashSet<>();

	LifeguardFailureDetector(Rounds rounds, LivenessTracker liveness, Suspicions suspicions, Consumer<Member> probe) {
		this.rounds = rounds;
		this.liveness = liveness;
		this.suspicions = suspicions;
		this.probe = probe;
	}

	/** Pass on, delay or suppress an event of the engine's detector. */
	Mono<FailureDetectorEvent> judge(FailureDetectorEvent event) {
		Member member = event.member();
		switch (event.status()) {
			case SUSPECT -> {
				return suspect(event);
			}
			// The PING_ACK may have come indirectly, through PING_REQ
			case ALIVE -> this.liveness.recordMessage(member.address());
			// Another process responds at its address
			default -> this.liveness.gone(member);
		}
		return Mono.just(event);
	}

	private Mono<FailureDetectorEvent> suspect(FailureDetectorEvent event) {
		Member member = event.member();
		this.liveness.recordFailedProbe(member);
		if (this.liveness.isAlive(member) || !this.doubtful.add(member)) {
			return Mono.empty();
		}
		// In a large cluster, a member rarely sends a message to this node unasked
		this.probe.accept(member);
		this.rounds.after(1, () -> this.probe.accept(member));
		return Mono.create((sink) -> this.rounds.after(GRACE, () -> {
			this.doubtful.remove(member);
			if (this.liveness.isAlive(member)) {
				sink.success();
			}
			else {
				this.suspicions.suspected(member);
				sink.success(event);
			}
		}));
	}

}
