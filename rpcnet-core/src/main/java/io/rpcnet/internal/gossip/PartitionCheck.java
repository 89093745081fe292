package io.rpcnet.internal.gossip;

import java.lang.reflect.Constructor;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.fdetector.FailureDetector;
import io.scalecube.cluster.fdetector.FailureDetectorEvent;
import io.scalecube.cluster.membership.MemberStatus;
import org.springframework.beans.BeanUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Probes all members at once when several in a row are unresponsive. The engine probes
 * one member at a time, so an isolated node would need half a second for each member to
 * notice. It does the same after many suspects have been removed, because no gossip may
 * name the last ones of a partition.
 * <p>
 * Members that stay unresponsive are reported as DEAD, which the engine does not gossip.
 * If they were reported as SUSPECT, a short outage of one node would make all members
 * refute a suspicion. Runs on the thread of the engine.
 */
final class PartitionCheck implements FailureDetector {

	/** The constructor of the engine's event, which is not public. */
	static final Constructor<FailureDetectorEvent> EVENT = WireKind.constructor(FailureDetectorEvent.class,
			Member.class, MemberStatus.class);

	/** How many members must be suspected without a successful probe in between. */
	private static final int SUSPECTS = 3;

	/** How many suspects must be removed in quick succession. */
	static final int REMOVALS = 16;

	/** For how many rounds an unresponsive member is probed. */
	static final int ROUNDS = 12;

	private final FailureDetector detector;

	private final Function<FailureDetectorEvent, Mono<FailureDetectorEvent>> filter;

	private final Rounds rounds;

	private final LivenessTracker liveness;

	private final Supplier<Collection<Member>> members;

	private final Consumer<Member> probe;

	private final Sinks.Many<FailureDetectorEvent> failures = Sinks.many().multicast().directBestEffort();

	private final Set<Member> suspects = new HashSet<>();

	// Empty unless a check is running
	private final Set<Member> unresponsive = new HashSet<>();

	private int removals;

	private long lastRemoval;

	/**
	 * Create a check.
	 * @param detector probes one member at a time
	 * @param filter delays or suppresses the events of the detector
	 * @param members returns the other members
	 * @param probe sends a request to a member, without waiting for the response
	 */
	PartitionCheck(FailureDetector detector, Function<FailureDetectorEvent, Mono<FailureDetectorEvent>> filter,
			Rounds rounds, LivenessTracker liveness, Supplier<Collection<Member>> members, Consumer<Member> probe) {
		this.detector = detector;
		this.filter = filter;
		this.rounds = rounds;
		this.liveness = liveness;
		this.members = members;
		this.probe = probe;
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
		Flux<FailureDetectorEvent> probes = this.detector.listen().flatMap(this.filter).doOnNext(this::probed);
		return probes.mergeWith(this.failures.asFlux().onBackpressureBuffer());
	}

	private void probed(FailureDetectorEvent event) {
		if (event.status() != MemberStatus.SUSPECT) {
			this.suspects.clear();
		}
		else if (this.unresponsive.isEmpty() && this.suspects.add(event.member()) && this.suspects.size() == SUSPECTS) {
			this.suspects.clear();
			probeAll();
		}
	}

	void suspectRemoved() {
		this.removals = (this.rounds.current() - this.lastRemoval <= ROUNDS) ? this.removals + 1 : 1;
		this.lastRemoval = this.rounds.current();
		if (this.removals == REMOVALS && this.unresponsive.isEmpty()) {
			probeAll();
		}
	}

	private void probeAll() {
		this.unresponsive.addAll(this.members.get());
		probeUnresponsive(this.rounds.current());
	}

	private void probeUnresponsive(long firstRound) {
		this.unresponsive.removeIf((member) -> this.liveness.hasSentSince(member, firstRound));
		if (this.rounds.current() - firstRound >= ROUNDS) {
			this.unresponsive.forEach(this::fail);
			this.unresponsive.clear();
		}
		else if (!this.unresponsive.isEmpty()) {
			this.unresponsive.forEach(this.probe);
			this.rounds.after(1, () -> probeUnresponsive(firstRound));
		}
	}

	private void fail(Member member) {
		this.failures.tryEmitNext(BeanUtils.instantiateClass(EVENT, member, MemberStatus.DEAD));
	}

}
