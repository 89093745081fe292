package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.fdetector.FailureDetector;
import io.scalecube.cluster.fdetector.FailureDetectorImpl;
import io.scalecube.cluster.gossip.GossipProtocol;
import io.scalecube.cluster.gossip.GossipProtocolImpl;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.cluster.membership.MembershipProtocolImpl;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.internal.log.Printable;

/**
 * Runs ScaleCube's SWIM membership protocol, which is called the engine here. The
 * engine's parts are assembled as in its own {@code ClusterImpl}, with decorators that
 * tolerate slow members: {@link LifeguardFailureDetector}, {@link FixedDelayScheduler},
 * {@link CachingMetadataStore} and {@link RemovalCheck}. {@link PartitionCheck} detects
 * the loss of many members at once. The messages are unchanged, but
 * {@link DeduplicatingGossip} and {@link GossipThrottle} omit redundant ones.
 * <p>
 * All parts run on the thread of the transport.
 */
public final class ScaleCubeProtocol {

	// Use ScaleCube's logger, so that one level controls both
	private static final Logger logger = LoggerFactory.getLogger(Cluster.class);

	/** The rounds after joining in which a node sends another SYNC to a random member. */
	private static final List<Integer> FURTHER_SYNCS = List.of(2, 6, 14);

	/** For this many rounds after joining, a SYNC_ACK has no news for other members. */
	private static final int NEW = 20;

	/** For each doubling above this many members, SYNC waits one more interval. */
	private static final int SMALL_CLUSTER = 32;

	/**
	 * The minimum time between two gossips about changes of this node. Each of them makes
	 * all members request the description.
	 */
	private static final Duration ANNOUNCEMENT_INTERVAL = Duration.ofMillis(250);

	private final GossipNetwork transport;

	private final KnownMembers knownMembers;

	private final Member self;

	private final Scheduler engine;

	private final Rounds rounds;

	private final LivenessTracker liveness;

	private final Sinks.Many<MembershipEvent> events = Sinks.many().multicast().directBestEffort();

	private final PartitionCheck detector;

	private final GossipThrottle throttle;

	private final GossipProtocol gossip;

	private final CachingMetadataStore metadata;

	private final MembershipProtocolImpl membership;

	private final RemovalCheck removalCheck;

	private final CoalescingTask announcement;

	private final IncarnationCheck incarnationCheck;

	private volatile Message sync;

	/** The first round in which members from a SYNC_ACK are gossiped to others. */
	private volatile long settled = Long.MAX_VALUE;

	/**
	 * Assemble the engine.
	 * @param transport the transport, with its listener bound
	 * @param knownMembers validates the records in received messages, and is notified of
	 * each member
	 * @param config the timing, the namespace, and the description of this node with its
	 * codec
	 * @param listener receives membership events on the thread of the engine, which it
	 * must not block
	 * @throws IOException never, as the SYNC message is well-formed
	 */
	public ScaleCubeProtocol(GossipNetwork transport, KnownMembers knownMembers, ClusterConfig config,
			Consumer<MembershipEvent> listener) throws IOException {
		this.transport = transport;
		this.knownMembers = knownMembers;
		this.self = new Member(UUID.randomUUID().toString(), null, transport.address(),
				config.membershipConfig().namespace());
		this.sync = GossipCodec.sync(this.self, 0);
		this.engine = transport.scheduler();
		this.rounds = new Rounds(this.engine);
		this.liveness = new LivenessTracker(this.rounds);
		this.throttle = new GossipThrottle(this.rounds, knownMembers);
		Scheduler stretched = new FixedDelayScheduler(this.engine,
				(timeout, delay, unit) -> this.engine.schedule(timeout, this.rounds.stretch(delay), unit),
				(ping, delay, unit) -> this.rounds.after(Rounds.in(delay, unit), ping));
		this.detector = detector(config, stretched);
		this.gossip = gossip(config);
		this.metadata = new CachingMetadataStore(this.self, new SenderTransport(transport, "sc/metadata/"), config,
				stretched, knownMembers::hasLeft, this::changed);
		this.membership = new MembershipProtocolImpl(this.self, new SenderTransport(transport, "sc/membership/"),
				this.detector, this.gossip, this.metadata, config,
				new FixedDelayScheduler(this.engine, this::expire, this::nextSync));
		this.removalCheck = new RemovalCheck(this.rounds, this.liveness, this::probe, this::sync, listener);
		this.announcement = new CoalescingTask(this.engine, ANNOUNCEMENT_INTERVAL, this::announce);
		this.incarnationCheck = new IncarnationCheck(this.engine, this::requestIncarnation);
		this.membership.listen().subscribe(this::changed);
		knownMembers.begin(this.self, this.incarnationCheck::confirm);
	}

	private PartitionCheck detector(ClusterConfig config, Scheduler scheduler) {
		FailureDetector pings = new FailureDetectorImpl(this.self, new SenderTransport(this.transport, "sc/fdetector/"),
				changes(), config.failureDetectorConfig(), scheduler);
		LifeguardFailureDetector lifeguard = new LifeguardFailureDetector(this.rounds, this.liveness,
				this.knownMembers.suspicions(), this::probe);
		return new PartitionCheck(pings, lifeguard::judge, this.rounds, this.liveness, this::otherMembers, this::probe);
	}

	private GossipProtocol gossip(ClusterConfig config) {
		GossipTimer timer = new GossipTimer(this.engine);
		Transport throttled = new SenderTransport(this.transport, "sc/gossip/", this.throttle::tryAcquire);
		return new DeduplicatingGossip(
				new GossipProtocolImpl(this.self, throttled, changes(), config.gossipConfig(), new FixedDelayScheduler(
						this.engine, this.engine::schedule, (period, delay, unit) -> timer.schedule(() -> {
							period.run();
							this.throttle.endPeriod();
						}, delay, unit))),
				this.throttle, timer, this.knownMembers::hasLeft);
	}

	// A leaving member gets no probes and no gossip, or all members would suspect it
	private Flux<MembershipEvent> changes() {
		return this.events.asFlux()
			.map((event) -> event.isLeaving() ? MembershipEvent.createRemoved(event.member(), null, event.timestamp())
					: event)
			.onBackpressureBuffer();
	}

	// Only removals of suspected and leaving members are delayed here. The detector has
	// already waited for some of the time
	private Disposable expire(Runnable removal, long delay, TimeUnit unit) {
		return this.rounds.after(Math.max(1, Rounds.in(delay, unit) - LifeguardFailureDetector.GRACE), removal);
	}

	// A SYNC lists all members, so it becomes rarer as they become more, as in memberlist
	private Disposable nextSync(Runnable sync, long interval, TimeUnit unit) {
		int doublings = Integer.SIZE - Integer.numberOfLeadingZeros((this.knownMembers.count() - 1) / SMALL_CLUSTER);
		return this.rounds.after((1 + doublings) * Rounds.in(interval, unit), sync);
	}

	// Unlike a PING, only the member itself responds to this, not a successor at its
	// address. Nothing waits for the response, because a partition causes thousands
	// of probes
	private void probe(Member member) {
		Mono.fromCallable(() -> GossipCodec.metadataRequest(this.self.address(), member))
			.flatMap((request) -> this.transport.send(member.address(), request))
			.onErrorComplete()
			.subscribe();
	}

	private Set<Member> suspects() {
		return this.knownMembers.suspicions()
			.ids()
			.stream()
			.flatMap((id) -> this.membership.memberById(id).stream())
			.collect(Collectors.toSet());
	}

	private void changed(MembershipEvent event) {
		if (event.isAdded()) {
			this.knownMembers.joined(event.member());
			join();
		}
		else if (event.isRemoved()) {
			if (this.knownMembers.suspicions().isSuspected(event.member().address())) {
				this.detector.suspectRemoved();
			}
			this.knownMembers.gone(event.member());
			this.incarnationCheck.gone(event.member().id());
		}
		this.events.tryEmitNext(event);
		try {
			this.removalCheck.changed(event);
		}
		catch (RuntimeException ex) {
			// The engine would send no more events
			logger.error("Could not process a change in the cluster", ex);
		}
	}

	// The first SYNC_ACK may lack members that join at the same time
	private void join() {
		if (this.settled == Long.MAX_VALUE) {
			this.settled = this.rounds.current() + NEW;
			FURTHER_SYNCS.forEach((round) -> this.rounds.after(round, this::syncWithAny));
		}
	}

	private List<Member> otherMembers() {
		return List.copyOf(this.membership.otherMembers());
	}

	private void syncWithAny() {
		List<Member> others = otherMembers();
		if (!others.isEmpty()) {
			sync(others.get(ThreadLocalRandom.current().nextInt(others.size())));
		}
	}

	// The engine adds a removed member again when its SYNC_ACK arrives
	private void sync(Member other) {
		sync(other, syncMessage());
	}

	private void requestIncarnation(String id) {
		this.membership.memberById(id)
			.ifPresent((other) -> sync(other,
					Message.with(syncMessage()).correlationId(this.knownMembers.secretOf(other)).build()));
	}

	private void sync(Member other, Message sync) {
		this.transport.send(other.address(), sync)
			.subscribe(null, (ex) -> logger.debug("Cannot request the member list from {}: {}", other.address(),
					Printable.text(ex.getMessage())));
	}

	/**
	 * Start the protocol with this node as the only member.
	 */
	public void start() {
		MessageObserver observer = new MessageObserver(this.liveness, this.throttle, this.metadata, this.engine);
		this.transport.listen().subscribe((message) -> observer.received(message, isNew()));
		this.detector.start();
		this.gossip.start();
		this.metadata.start();
		this.membership.start().subscribe();
		this.rounds.repeat(() -> this.removalCheck.checkSuspects(suspects()));
		this.rounds.start();
	}

	/**
	 * Run a task on the thread of the engine: now, and then twice a second, or less often
	 * while this node is overloaded.
	 */
	public void inEachRound(Runnable task) {
		this.engine.schedule(task);
		this.rounds.repeat(task);
	}

	/**
	 * Return a signal for when each member that is listed so far has sent its metadata,
	 * or has failed to.
	 */
	public Mono<Void> listedMembersKnown() {
		return Mono.defer(this.metadata::firstRequests).subscribeOn(this.engine).onErrorComplete();
	}

	/** Return the exchange of reports with other members. */
	public ReportExchange reports() {
		return new ReportExchange(this.transport, this.self, this.membership::memberByAddress);
	}

	/**
	 * Return a SYNC message. Its receiver responds with a SYNC_ACK that lists all
	 * members.
	 */
	public Message syncMessage() {
		return isNew() ? this.sync : Message.with(this.sync).header(MessageObserver.ESTABLISHED, "true").build();
	}

	private boolean isNew() {
		return this.rounds.current() < this.settled;
	}

	/**
	 * Publish a changed description of this node. Changes in quick succession share one
	 * gossip, so other members may see only the last of them.
	 * @param description the encoded description
	 * @return completes when the gossip is scheduled
	 */
	public Mono<Void> update(byte[] description) {
		return replace(description).then(Mono.fromRunnable(this.announcement::request));
	}

	private void announce() {
		// The engine would replace LEAVING with ALIVE
		if (!this.knownMembers.isLeaving()) {
			// With an old incarnation in the SYNC, a new member would begin with a gap
			Mono.fromCallable(() -> GossipCodec.sync(this.self, this.knownMembers.countChange(this.self)))
				.doOnNext((sync) -> this.sync = sync)
				.then(this.membership.updateIncarnation())
				.subscribe(null, (ex) -> logger.warn("Could not gossip a change to this node", ex));
		}
	}

	/**
	 * Replace the description of this node without notifying other members.
	 * @param description the encoded description
	 * @return completes on the thread of the engine, when new requests get the
	 * description
	 */
	public Mono<Void> replace(byte[] description) {
		return Mono.<Void>fromRunnable(() -> this.metadata.updateMetadata(description)).subscribeOn(this.engine);
	}

	/**
	 * Gossip that this node is LEAVING.
	 * @return completes when the gossip has probably reached all members
	 */
	public Mono<Void> leave() {
		this.knownMembers.leave();
		return this.membership.leaveCluster().subscribeOn(this.engine);
	}

	/**
	 * Stop, and close the transport, without notifying other members. Blocks until the
	 * connections are closed, unless it is called on their thread.
	 */
	public void close() {
		if (!this.transport.isStopped()) {
			Rounds.unlessClosed(() -> this.engine.schedule(this::stop));
		}
		this.transport.close();
	}

	private void stop() {
		this.metadata.stop();
		this.membership.stop();
		this.gossip.stop();
		this.detector.stop();
	}

}
