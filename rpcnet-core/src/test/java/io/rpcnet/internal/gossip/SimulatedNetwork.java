package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.util.NetUtil;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.gossip.GossipProtocolImpl;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.membership.MembershipProtocolImpl;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import org.springframework.test.util.ReflectionTestUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.simulation.VirtualTime;

/**
 * A network in virtual time, with the real codec, validation of records and rate limiter.
 * Each link takes up to 200 ms to open, keeps the order of its messages, and delays them
 * by one to four milliseconds. TLS and the limits of send buffers are not simulated.
 */
public final class SimulatedNetwork {

	/** Resolves to all running members, like a headless service. */
	public static final HostAndPort ALL_MEMBERS = new HostAndPort("members", 7946);

	private static final ByteBufAllocator ALLOCATOR = new UnpooledByteBufAllocator(false, true);

	private static final Duration MAX_HANDSHAKE = Duration.ofMillis(200);

	private final Map<String, Endpoint> endpoints = new LinkedHashMap<>();

	private final Map<String, Long> sent = new HashMap<>();

	private BiPredicate<String, String> cut = (from, to) -> false;

	private int lossPercent;

	private Duration messageCost = Duration.ZERO;

	private Duration lookupTime = Duration.ZERO;

	private long confirmations;

	private long fingerprint;

	public GossipNetwork connect(VirtualTime.Process process, KnownMembers knownMembers) {
		return new Endpoint(process, knownMembers);
	}

	/**
	 * Drop all messages on some links.
	 * @param links tests the addresses of the sender and the receiver
	 */
	public void cut(BiPredicate<String, String> links) {
		this.cut = links;
	}

	public void delayLookups(Duration time) {
		this.lookupTime = time;
	}

	public void lose(int percent) {
		this.lossPercent = percent;
	}

	/**
	 * Overload the members.
	 * @param cost the processor time for receiving one message
	 */
	public void charge(Duration cost) {
		this.messageCost = cost;
	}

	/**
	 * Make one member slow.
	 * @param address the address of the member
	 * @param lag how long each message waits before the member reads it
	 */
	public void delay(String address, Duration lag) {
		this.endpoints.get(address).lag = lag;
	}

	/**
	 * Send many messages at once, which need no response.
	 * @param from the address of the sender
	 * @param to the address of the receiver
	 * @param count the number of messages
	 */
	public void flood(String from, String to, int count) {
		Object request = GossipFrames.make("metadata.GetMetadataRequest", new Member("unknown", null, to, "rpcnet"));
		Message message = GossipFrames.message("sc/metadata/req", request);
		this.endpoints.get(from).send(to, message).repeat(count - 1).subscribe();
	}

	/**
	 * Send a member list with one record, in the name of the member that it describes.
	 * @param about the address of that member
	 * @param to the address of the receiver
	 * @param status the status in the record
	 * @param incarnation the incarnation in the record
	 */
	public void forge(String about, String to, MemberStatus status, int incarnation) {
		Endpoint subject = this.endpoints.get(about);
		Member member = (Member) ReflectionTestUtils.getField(subject.knownMembers, "self");
		Object list = GossipFrames.make("membership.SyncData",
				List.of(GossipFrames.record(member, status, incarnation)));
		subject
			.send(to, Message.with(GossipFrames.message(MembershipProtocolImpl.SYNC_ACK, list)).sender(about).build())
			.subscribe();
	}

	/**
	 * Return how often a member was asked to confirm its incarnation.
	 * @return the number of requests
	 */
	public long confirmations() {
		return this.confirmations;
	}

	/**
	 * Return how many subscribers get each message of a member.
	 * @param address the address of the member
	 * @return the number, which includes one for each pending request
	 */
	public int subscribers(String address) {
		return this.endpoints.get(address).messages.currentSubscriberCount();
	}

	public long gossipMessages() {
		return this.sent.getOrDefault(GossipProtocolImpl.GOSSIP_REQ, 0L);
	}

	public long messages() {
		return this.sent.values().stream().mapToLong(Long::longValue).sum();
	}

	/**
	 * Return a hash of the time, the receiver and the length of all messages.
	 * @return the hash
	 */
	public long fingerprint() {
		return this.fingerprint;
	}

	private void send(Endpoint sender, String address, Message message) throws IOException {
		Endpoint receiver = this.endpoints.get(address);
		this.sent.merge(message.qualifier(), 1L, Long::sum);
		if (MembershipProtocolImpl.SYNC.equals(message.qualifier()) && message.correlationId() != null) {
			this.confirmations++;
		}
		if (this.cut.test(sender.address, address) || VirtualTime.random().nextInt(100) < this.lossPercent) {
			return;
		}
		if (receiver == null) {
			IOException refused = new ConnectException("Connection refused");
			sender.lossListener.accept(address, refused);
			throw refused;
		}
		ByteBuf frame = GossipCodec.encode(message, ALLOCATOR).skipBytes(GossipCodec.LENGTH_SIZE);
		this.fingerprint = 31 * this.fingerprint + VirtualTime.nanos() + address.hashCode() + frame.readableBytes();
		long micros = 1000 + Math.floorMod(7919L * sender.address.hashCode() * address.hashCode(), 3001);
		Link link = sender.links.computeIfAbsent(receiver, Link::new);
		receiver.process.schedule(() -> link.arrive(frame),
				Math.max(0, link.opens - VirtualTime.nanos()) + 1000 * micros + receiver.lag.toNanos());
	}

	/**
	 * A connection, which its receiver reads as {@link GossipInbound} does.
	 */
	private static final class Link {

		private final long opens = VirtualTime.nanos() + VirtualTime.random().nextLong(MAX_HANDSHAKE.toNanos());

		private final Queue<ByteBuf> unread = new LinkedList<>();

		private final Endpoint receiver;

		private final GossipRateLimiter limiter;

		private boolean paused;

		private Link(Endpoint receiver) {
			this.receiver = receiver;
			this.limiter = new GossipRateLimiter(receiver.paused, VirtualTime::nanos);
		}

		private void arrive(ByteBuf frame) {
			this.unread.add(frame);
			read();
		}

		private void read() {
			while (!this.paused && !this.unread.isEmpty()) {
				this.receiver.receive(this.unread.remove(), this.limiter);
				pauseAboveLimit();
			}
		}

		private void pauseAboveLimit() {
			Long millis = this.limiter.pause();
			this.paused = millis != null;
			if (this.paused) {
				this.receiver.process.schedule(() -> {
					pauseAboveLimit();
					read();
				}, Duration.ofMillis(millis).toNanos());
			}
		}

	}

	private final class Endpoint implements GossipNetwork {

		private final Sinks.Many<Message> messages = Sinks.many().multicast().directBestEffort();

		// By receiver
		private final Map<Endpoint, Link> links = new HashMap<>();

		private final AtomicInteger paused = new AtomicInteger();

		private final VirtualTime.Process process;

		private final KnownMembers knownMembers;

		private BiConsumer<String, Throwable> lossListener = (address, cause) -> {
		};

		private InetSocketAddress bound;

		private String address = "";

		private Duration lag = Duration.ZERO;

		private boolean stopped;

		private Endpoint(VirtualTime.Process process, KnownMembers knownMembers) {
			this.process = process;
			this.knownMembers = knownMembers;
		}

		private void receive(ByteBuf frame, GossipRateLimiter limiter) {
			this.process.occupy(SimulatedNetwork.this.messageCost);
			try {
				int length = frame.readableBytes();
				ValueReader reader = new ValueReader(frame, this.knownMembers);
				Message message = GossipCodec.decode(frame, reader);
				limiter.consume(length, GossipRateLimiter.responseSize(message, this.knownMembers));
				if (reader.isUsable(message) && !this.stopped) {
					this.messages.tryEmitNext(message);
				}
			}
			catch (MalformedMessageException ex) {
				throw new IllegalStateException(ex);
			}
		}

		@Override
		public Mono<Void> send(String address, Message message) {
			return Mono.fromCallable(() -> {
				if (!this.stopped) {
					SimulatedNetwork.this.send(this, address, message);
				}
				return null;
			});
		}

		@Override
		public Flux<Message> listen() {
			return this.messages.asFlux().onBackpressureBuffer();
		}

		@Override
		public InetSocketAddress bind(InetSocketAddress address) {
			this.bound = address;
			return address;
		}

		@Override
		public void advertise(String address) {
			this.address = address;
			SimulatedNetwork.this.endpoints.put(address, this);
		}

		@Override
		public String address() {
			return this.address;
		}

		@Override
		public CompletableFuture<List<InetSocketAddress>> resolve(HostAndPort target) {
			Duration time = SimulatedNetwork.this.lookupTime;
			return time.isZero() ? lookUp(target)
					: Mono.delay(time, VirtualTime.SCHEDULER).toFuture().thenCompose((waited) -> lookUp(target));
		}

		private CompletableFuture<List<InetSocketAddress>> lookUp(HostAndPort target) {
			return CompletableFuture.completedFuture(target.equals(ALL_MEMBERS)
					? SimulatedNetwork.this.endpoints.values().stream().map((endpoint) -> endpoint.bound).toList()
					: List.of(new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(target.host()),
							target.port())));
		}

		@Override
		public void onLoss(BiConsumer<String, Throwable> listener) {
			this.lossListener = listener;
		}

		@Override
		public boolean isConnected() {
			return true;
		}

		@Override
		public Scheduler scheduler() {
			return VirtualTime.SCHEDULER;
		}

		@Override
		public Mono<Transport> start() {
			return Mono.just(this);
		}

		@Override
		public Mono<Void> stop() {
			return Mono.fromRunnable(this::close);
		}

		@Override
		public boolean isStopped() {
			return this.stopped;
		}

		@Override
		public void close() {
			this.stopped = true;
			SimulatedNetwork.this.endpoints.remove(this.address, this);
		}

	}

}
