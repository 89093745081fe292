package io.rpcnet.internal.gossip;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.scalecube.cluster.ClusterConfig;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.cluster.metadata.MetadataStore;
import io.scalecube.cluster.metadata.MetadataStoreImpl;
import io.scalecube.cluster.transport.api.Transport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;

/**
 * Returns the cached metadata of known members, and refreshes it in the background. The
 * engine fetches a member's metadata before it accepts that the member is ALIVE or has
 * changed. With the cache, a suspected member is marked alive as soon as it refutes the
 * suspicion. The refresh is retried until it succeeds, and this class reports a change
 * itself.
 * <p>
 * Concurrent fetches share one request. The engine needs a response to a request that was
 * sent after its fetch, so a fetch that finds a request in flight causes one refresh
 * afterwards. Runs on the thread of the engine.
 */
final class CachingMetadataStore implements MetadataStore {

	private static final Logger logger = LoggerFactory.getLogger(CachingMetadataStore.class);

	/**
	 * The mean time between two metadata requests to new members if many join at once.
	 */
	private static final Duration SPACING = Duration.ofMillis(15);

	/** Bounds the time that a network partition takes to heal in a large cluster. */
	private static final Duration MAX_JITTER = Duration.ofSeconds(8);

	private static final Duration PAUSE = Duration.ofSeconds(1);

	private final MetadataStore delegate;

	private final Scheduler engine;

	private final Predicate<Member> left;

	private final Consumer<MembershipEvent> listener;

	private final WarningThrottle warnings = new WarningThrottle(logger);

	private final Map<Member, FirstRequest> strangers = new HashMap<>();

	// True if the member has changed since its metadata was requested
	private final Map<Member, Boolean> requested = new HashMap<>();

	/**
	 * Create a store.
	 * @param config contains the metadata of this node, and the timeout of a request
	 * @param engine the thread of the engine
	 * @param left tests whether a new member has left again, so that its request must
	 * fail
	 * @param listener receives changes of members
	 */
	CachingMetadataStore(Member self, Transport transport, ClusterConfig config, Scheduler engine,
			Predicate<Member> left, Consumer<MembershipEvent> listener) {
		this.delegate = new MetadataStoreImpl(self, transport, config.metadata(), config, engine);
		this.engine = engine;
		this.left = left;
		this.listener = listener;
	}

	@Override
	public void start() {
		this.delegate.start();
	}

	@Override
	public void stop() {
		this.delegate.stop();
	}

	@Override
	public <T> Optional<T> metadata() {
		return this.delegate.metadata();
	}

	@Override
	public Optional<ByteBuffer> metadata(Member member) {
		return this.delegate.metadata(member);
	}

	@Override
	public void updateMetadata(Object metadata) {
		this.delegate.updateMetadata(metadata);
	}

	@Override
	public @Nullable ByteBuffer updateMetadata(Member member, ByteBuffer metadata) {
		return this.delegate.updateMetadata(member, metadata);
	}

	@Override
	public @Nullable ByteBuffer removeMetadata(Member member) {
		return this.delegate.removeMetadata(member);
	}

	@Override
	public Mono<ByteBuffer> fetchMetadata(Member member) {
		return Mono.defer(() -> {
			Optional<ByteBuffer> known = metadata(member);
			if (known.isEmpty()) {
				return this.strangers.computeIfAbsent(member, FirstRequest::new).share();
			}
			refresh(member);
			return Mono.just(known.get());
		});
	}

	// When a network partition heals, each member discovers all members of the other side
	private Duration jitter() {
		long most = Math.min(MAX_JITTER.toMillis(), 2 * SPACING.toMillis() * this.strangers.size());
		return Duration.ofMillis(ThreadLocalRandom.current().nextLong(most + 1));
	}

	/**
	 * Request the metadata of a new member without further delay, because it has
	 * connected to this node. All members do so when this node joins.
	 */
	void expedite(String address) {
		this.strangers.entrySet()
			.stream()
			.filter((stranger) -> stranger.getKey().address().equals(address))
			.map((stranger) -> stranger.getValue().connected)
			.toList()
			.forEach(Sinks.Empty::tryEmitEmpty);
	}

	/**
	 * Return a signal for the end of the first requests that are pending now.
	 */
	Mono<Void> firstRequests() {
		return Mono.when(this.strangers.values().stream().map((first) -> first.response.onErrorComplete()).toList());
	}

	private void refresh(Member member) {
		if (this.requested.replace(member, true) == null) {
			this.requested.put(member, false);
			this.delegate.fetchMetadata(member)
				.subscribe((response) -> responded(member, response), (ex) -> failed(member, ex));
		}
	}

	private void responded(Member member, ByteBuffer response) {
		boolean changedSince = Boolean.TRUE.equals(this.requested.remove(member));
		metadata(member).ifPresent((before) -> {
			updateMetadata(member, response);
			if (!response.equals(before)) {
				this.listener
					.accept(MembershipEvent.createUpdated(member, before, response, System.currentTimeMillis()));
			}
			if (changedSince) {
				refresh(member);
			}
		});
	}

	private void failed(Member member, Throwable cause) {
		if (metadata(member).isPresent()) {
			warn(member, cause);
			this.engine.schedule(() -> retry(member), PAUSE.toMillis(), TimeUnit.MILLISECONDS);
		}
		else {
			this.requested.remove(member);
		}
	}

	private void retry(Member member) {
		this.requested.remove(member);
		if (metadata(member).isPresent()) {
			refresh(member);
		}
	}

	private void warn(Member member, Throwable cause) {
		this.warnings.warn("The node at {} does not respond to requests for its metadata: {}", member.address(),
				Printable.text(cause.getMessage()));
	}

	/**
	 * The request for the metadata of a member that the engine has not added yet.
	 */
	private final class FirstRequest {

		private final Sinks.Empty<Void> connected = Sinks.empty();

		private final Mono<ByteBuffer> response;

		private boolean outdated;

		private FirstRequest(Member member) {
			this.response = Mono.delay(jitter(), CachingMetadataStore.this.engine)
				.then()
				.or(this.connected.asMono())
				.then(Mono.defer(() -> send(member)))
				.retry(1)
				.onErrorComplete((ex) -> CachingMetadataStore.this.left.test(member))
				.doOnError((ex) -> warn(member, ex))
				.filter((metadata) -> !CachingMetadataStore.this.left.test(member))
				.single()
				.doOnNext((metadata) -> refreshIfOutdated(member))
				.doOnTerminate(() -> CachingMetadataStore.this.strangers.remove(member))
				.cache();
		}

		private Mono<ByteBuffer> share() {
			this.outdated = true;
			return this.response;
		}

		private Mono<ByteBuffer> send(Member member) {
			this.outdated = false;
			return CachingMetadataStore.this.delegate.fetchMetadata(member);
		}

		private void refreshIfOutdated(Member member) {
			if (this.outdated) {
				refresh(member);
			}
		}

	}

}
