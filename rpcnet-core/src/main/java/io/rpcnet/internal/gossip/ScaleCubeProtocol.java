package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.fdetector.FailureDetectorImpl;
import io.scalecube.cluster.gossip.GossipProtocolImpl;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.cluster.membership.MembershipProtocolImpl;
import io.scalecube.cluster.metadata.MetadataStore;
import io.scalecube.cluster.metadata.MetadataStoreImpl;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.log.Printable;

/**
 * Runs ScaleCube's membership protocol, which is called the engine here. The engine's
 * parts are put together as its own {@code ClusterImpl} does it, but with more patience
 * for members that are late: see {@link LifeguardFailureDetector},
 * {@link FixedDelayScheduler}, {@link CachingMetadataStore} and {@link RemovalCheck}. Its
 * messages are the same, but {@link DeduplicatingGossip} leaves some out.
 * <p>
 * All parts run on one thread.
 */
public final class ScaleCubeProtocol {

	// That of the engine, whose level hides what concerns only single members
	private static final Logger logger = LoggerFactory.getLogger(Cluster.class);

	/** The rounds after joining in which a node asks a member who else is there. */
	private static final List<Integer> FURTHER_QUESTIONS = List.of(2, 6, 14);

	/** For so many rounds after joining, all others know more than this node. */
	private static final int NEW = 20;

	private final GossipTransport transport;

	private final GossipCodec codec;

	private final KnownMembers knownMembers;

	private final Member self;

	private final Scheduler engine;

	private final Rounds rounds;

	private final LivenessTracker signs;

	private final Sinks.Many<MembershipEvent> events = Sinks.many().multicast().directBestEffort();

	private final LifeguardFailureDetector detector;

	private final DeduplicatingGossip gossip;

	private final CachingMetadataStore metadata;

	private final MembershipProtocolImpl membership;

	private final RemovalCheck removalCheck;

	/** The round from which on this node may know more than those who answer it. */
	private volatile long settled = Long.MAX_VALUE;

	/**
	 * Put the engine together.
	 * @param transport the transport, with its listener bound
	 * @param knownMembers the check of what others say, which is told of each member
	 * @param config the timing, the namespace, and the description of this node with its
	 * codec
	 * @param listener receives membership events on the thread of the engine, which it
	 * must not block
	 */
	public ScaleCubeProtocol(GossipTransport transport, GossipCodec codec, KnownMembers knownMembers,
			ClusterConfig config, Consumer<MembershipEvent> listener) {
		this.transport = transport;
		this.codec = codec;
		this.knownMembers = knownMembers;
		this.self = new Member(UUID.randomUUID().toString(), null, transport.address(),
				config.membershipConfig().namespace());
		this.engine = Schedulers.newSingle("sc-cluster-" + transport.address(), true);
		this.rounds = new Rounds(this.engine);
		this.signs = new LivenessTracker(this.rounds);
		Transport signing = new SenderTransport(transport);
		Scheduler patient = new FixedDelayScheduler(this.engine, this.engine::schedule);
		this.detector = new LifeguardFailureDetector(
				new FailureDetectorImpl(this.self, signing, changes(), config.failureDetectorConfig(), patient),
				this.rounds, this.signs, knownMembers.suspicions());
		this.gossip = new DeduplicatingGossip(this.self,
				new GossipProtocolImpl(this.self, signing, changes(), config.gossipConfig(), patient), this.rounds);
		MetadataStore store = new MetadataStoreImpl(this.self, signing, config.metadata(), config, patient);
		this.metadata = new CachingMetadataStore(store, this.engine, this::changed);
		this.membership = new MembershipProtocolImpl(this.self, signing, this.detector, this.gossip, this.metadata,
				config, new FixedDelayScheduler(this.engine, this::expire));
		this.removalCheck = new RemovalCheck(this.rounds, this.signs, this::ask, listener);
		this.membership.listen().subscribe(this::changed);
		knownMembers.begin(this.self);
	}

	private Flux<MembershipEvent> changes() {
		return this.events.asFlux().onBackpressureBuffer();
	}

	// Only removals of suspected and leaving members are delayed here. The detector has
	// already waited for some of the time
	private Disposable expire(Runnable removal, long delay, TimeUnit unit) {
		long patience = Duration.of(delay, unit.toChronoUnit()).dividedBy(Rounds.LENGTH);
		return this.rounds.after(Math.max(1, patience - LifeguardFailureDetector.GRACE), removal);
	}

	private void changed(MembershipEvent event) {
		if (event.isAdded()) {
			this.knownMembers.joined(event.member());
			join();
		}
		else if (event.isRemoved()) {
			this.knownMembers.gone(event.member());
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

	// Who joins at the same time may be missing in the first answer
	private void join() {
		if (this.settled == Long.MAX_VALUE) {
			this.settled = this.rounds.current() + NEW;
			FURTHER_QUESTIONS.forEach((round) -> this.rounds.after(round, this::askAny));
		}
	}

	private void askAny() {
		List<Member> others = List.copyOf(this.membership.otherMembers());
		if (!others.isEmpty()) {
			ask(others.get(ThreadLocalRandom.current().nextInt(others.size())));
		}
	}

	// The engine adds a member again when it answers
	private void ask(Member other) {
		Mono.fromCallable(this::question)
			.flatMap((question) -> this.transport.send(other.address(), question))
			.subscribe(null, (ex) -> logger.debug("Cannot ask {} for its members: {}", other.address(),
					Printable.text(ex.getMessage())));
	}

	/**
	 * Start the protocol with this node as the only member.
	 */
	public void start() {
		this.transport.listen().subscribe(this::heard);
		this.detector.start();
		this.gossip.start();
		this.metadata.start();
		this.membership.start().subscribe();
		this.rounds.start(this.transport.eventLoop());
	}

	private void heard(Message message) {
		this.signs.heard(message.sender());
		if (MembershipProtocolImpl.SYNC_ACK.equals(message.qualifier()) && this.rounds.current() < this.settled) {
			this.gossip.told(message);
		}
	}

	/**
	 * Return the message that asks another node for all members it knows.
	 * @throws IOException never, as the message is well-formed
	 */
	public Message question() throws IOException {
		return this.codec.sync(this.self);
	}

	/**
	 * Publish a changed description of this node.
	 * @param description the encoded description
	 * @return completes when the others have probably heard of the change
	 */
	public Mono<Void> update(byte[] description) {
		return Mono.<Void>fromRunnable(() -> this.metadata.updateMetadata(description))
			.then(this.membership.updateIncarnation())
			.subscribeOn(this.engine);
	}

	/**
	 * Tell the others that this node leaves.
	 * @return completes when they have probably heard it
	 */
	public Mono<Void> leave() {
		return this.membership.leaveCluster().subscribeOn(this.engine);
	}

	/**
	 * Stop, and close the transport, without telling others. Blocks until the connections
	 * are closed, unless it is called on their thread.
	 */
	public void close() {
		if (!this.engine.isDisposed()) {
			this.engine.schedule(this::stop);
			this.transport.close();
			this.engine.dispose();
		}
	}

	private void stop() {
		this.metadata.stop();
		this.membership.stop();
		this.gossip.stop();
		this.detector.stop();
	}

}
