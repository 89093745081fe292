package io.rpcnet.internal.diagnosis;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.CallLabels;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.call.CallFailure;
import io.rpcnet.internal.call.CallFailure.Reason;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.MonitoredCall;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.Interaction;

/**
 * Records the calls and failures of the last 30 seconds, and the work that has not ended.
 * A successful call allocates nothing. Each table has a limit, and routes from the
 * network have separate tables, so that they cannot displace the application's own.
 * Thread-safe.
 */
public final class RecentCalls implements CallMonitor {

	private static final int MAX_REPORTED_FAILURES = 40;

	private static final int MAX_EARLIER_FAILURES = 16;

	private static final int MAX_LATE_FAILURES = 12;

	private static final int EARLIER_SECONDS = 600;

	/** The first calls to a node that has just started are always slow. */
	private static final int WARM_UP_SECONDS = 5;

	private static final String NO_HANDLER = "";

	private final LongSupplier clock;

	private final long start;

	private final boolean maxThreadsSet;

	private final Semaphore callerCapacity = new Semaphore(128);

	private final Semaphore nestedCapacity = new Semaphore(128);

	/** The served routes by contract and method, which saves concatenating the two. */
	private final Map<String, Map<String, String>> handlers = new ConcurrentHashMap<>();

	/** Limited by the contracts of the application. */
	private final Map<String, Method> methods = new ConcurrentHashMap<>();

	private final RecentTable<String, Method> forwarded = requestedMethods(128, Side.FORWARD);

	private final RecentTable<String, Method> unknown = requestedMethods(16, Side.SERVER);

	/** By node id. */
	private final RecentTable<String, CallCounts> peers = new RecentTable<>(150,
			(id) -> new CallCounts(Side.CLIENT, "", "", id));

	/** By side, so that calls to many nodes cannot displace the failures of handlers. */
	private final Map<Side, RecentTable<FailureCounts.Key, FailureCounts>> failures = new EnumMap<>(Side.class);

	/** Separate, because their calls are already counted as timeouts or cancellations. */
	private final RecentTable<FailureCounts.Key, FailureCounts> lateFailures;

	private final StackSamples stacks;

	private final BusyHandlers busy;

	/**
	 * Outlast the window, because a circuit breaker stops the calls that have opened it.
	 */
	private final Queue<FailureCounts> newestFailures = new ConcurrentLinkedQueue<>();

	private volatile int heapSampled;

	private volatile int swept;

	/** The last second in which the route of a failure did not fit. */
	private volatile int lost = Integer.MIN_VALUE;

	/**
	 * Create empty records.
	 * @param clock the clock of {@link MonitoredCall#started()}
	 * @param serverPackage the package that invokes the application for incoming calls
	 * @param maxThreadsSet whether a property sets the number of handler threads
	 */
	public RecentCalls(LongSupplier clock, String serverPackage, boolean maxThreadsSet) {
		this.maxThreadsSet = maxThreadsSet;
		this.clock = clock;
		this.start = clock.getAsLong();
		Frames frames = new Frames(serverPackage);
		this.stacks = new StackSamples(frames);
		this.busy = new BusyHandlers(frames);
		this.lateFailures = new RecentTable<>(MAX_LATE_FAILURES, (key) -> new FailureCounts(key, frames));
		for (Side side : Side.values()) {
			this.failures.put(side,
					new RecentTable<>(MAX_REPORTED_FAILURES, (key) -> retain(new FailureCounts(key, frames))));
		}
	}

	private FailureCounts retain(FailureCounts counts) {
		this.newestFailures.add(counts);
		if (this.newestFailures.size() > MAX_EARLIER_FAILURES) {
			this.newestFailures.poll();
		}
		return counts;
	}

	private RecentTable<String, Method> requestedMethods(int limit, Side side) {
		return new RecentTable<>(limit, (route) -> new Method(side, route));
	}

	@Override
	public MethodMonitor monitor(Side side, String service, String method, Interaction interaction) {
		String route = service + "." + method;
		if (Contract.isBuiltIn(route)) {
			return MethodMonitor.of(List.of());
		}
		boolean declared = side != Side.FORWARD && !service.equals(UNKNOWN);
		if (side == Side.SERVER) {
			this.handlers.putIfAbsent(service, new ConcurrentHashMap<>());
			Objects.requireNonNull(this.handlers.get(service)).put(method, route);
		}
		return new Monitor(
				declared ? this.methods.computeIfAbsent(side + route, (key) -> new Method(side, route)) : null,
				(side != Side.FORWARD) ? this.unknown : this.forwarded, interaction);
	}

	/**
	 * Record that an event loop is blocked outside of an in-flight incoming call.
	 * @param handler the labels of the ended call whose handler blocks it, or null for
	 * other code, such as a caller's
	 */
	public void loopBlocked(Thread loop, @Nullable CallLabels handler) {
		this.stacks.add(route(handler), loop, true, now());
	}

	/** Return the seconds since these records were created. */
	int now() {
		return second(this.clock.getAsLong());
	}

	private int second(long nanos) {
		return (int) TimeUnit.NANOSECONDS.toSeconds(Math.max(0, nanos - this.start));
	}

	private Stream<Method> methods(int now) {
		return Stream.of(this.methods.values().stream(), this.forwarded.values(now), this.unknown.values(now))
			.flatMap(Function.identity());
	}

	/**
	 * Return the records.
	 * @param detailed whether to include messages and stack frames
	 */
	public RecentReport report(boolean detailed) {
		long millis = TimeUnit.NANOSECONDS.toMillis(this.clock.getAsLong() - this.start);
		int now = (int) (millis / 1000);
		List<RecentReport.Failure> failed = this.failures.values()
			.stream()
			.flatMap((table) -> table.values(now))
			.map((counts) -> counts.report(detailed, now))
			.filter((row) -> row.reason() != Reason.CANCELLED || 20 * row.count() > row.requests())
			.sorted(Comparator.comparingLong(RecentReport.Failure::count).reversed())
			.toList();
		boolean truncated = failed.size() > MAX_REPORTED_FAILURES || this.lost >= now - WindowCounter.SECONDS
				|| this.failures.values().stream().anyMatch((table) -> table.hasOverflowed(now));
		List<RecentReport.Wait> waits = this.stacks.report(detailed, now);
		List<RecentReport.Busy> busy = this.busy.report(detailed, this.clock.getAsLong());
		List<RecentReport.PileUp> pileUps = methods(now)
			.flatMap((method) -> method.progress.report(method.counts.side, now).stream())
			.toList();
		Map<String, Long> latestMillis = latestMillis(now);
		RecentReport.Heap heap = GarbageCollection.JVM.report();
		boolean quiet = failed.stream().noneMatch((row) -> row.side().equals(Side.SERVER.toString()))
				&& pileUps.isEmpty() && heap.cause().isEmpty()
				&& busy.stream().map(RecentReport.Busy::places).allMatch(List::isEmpty)
				&& latestMillis.values().stream().allMatch((mean) -> mean < CallFailure.NOTICEABLE_MILLIS);
		return new RecentReport(Math.min(millis, WindowCounter.SECONDS * 1000 + millis % 1000),
				methods(now).map((method) -> method.report(now))
					.filter((calls) -> calls.requests() > 0 || calls.inFlight() != null)
					.toList(),
				report(methods(now).flatMap((method) -> method.callers.values(now)), now),
				report(this.peers.values(now), now), failed.stream().limit(MAX_REPORTED_FAILURES).toList(),
				waits.stream().filter((wait) -> !wait.route().equals(NO_HANDLER)).toList(),
				waits.stream().filter((wait) -> wait.route().equals(NO_HANDLER)).toList(),
				report(methods(now).flatMap((method) -> method.nested(now)), now), busy, pileUps,
				methods(now).flatMap((method) -> method.refused(now).stream()).toList(), overloaded(now),
				cancelledTimeouts(now), openStreams(now), largePayloads(now), latestMillis,
				methods(now).flatMap((method) -> method.trend(now).stream()).toList(), earlierFailures(detailed, now),
				this.lateFailures.values(now).map((counts) -> counts.report(detailed, now)).toList(),
				(detailed && !quiet) ? this.busy.others().report(now) : List.of(), heap, this.busy.usesVirtualThreads(),
				this.maxThreadsSet, truncated, this.forwarded.hasOverflowed(now)
						|| methods(now).anyMatch((method) -> method.callers.hasOverflowed(now)),
				detailed);
	}

	private List<String> overloaded(int now) {
		return methods(now).filter((method) -> method.overloaded >= now - WindowCounter.SECONDS)
			.map((method) -> method.counts.route)
			.toList();
	}

	private Map<String, Long> cancelledTimeouts(int now) {
		return methods(now).filter((method) -> method.cancelledTimeouts.sum() > 0)
			.collect(Collectors.toMap((method) -> method.counts.route, (method) -> method.cancelledTimeouts.sum(),
					Long::sum));
	}

	private Map<String, Long> openStreams(int now) {
		return methods(now).filter((method) -> method.counts.side == Side.SERVER && method.openStreams.sum() > 0)
			.collect(
					Collectors.toMap((method) -> method.counts.route, (method) -> method.openStreams.sum(), Long::sum));
	}

	private Map<String, Integer> largePayloads(int now) {
		return methods(now).filter((method) -> method.largePayloadSeen >= now - WindowCounter.SECONDS)
			.collect(Collectors.toMap((method) -> method.counts.route, (method) -> method.largePayload, Math::max));
	}

	private Map<String, Long> latestMillis(int now) {
		Map<String, Long> means = new HashMap<>();
		for (Method method : this.methods.values()) {
			long mean = (method.counts.side == Side.SERVER) ? method.counts.latestMeanMillis(now) : 0;
			if (mean > 0) {
				means.put(method.counts.route, mean);
			}
		}
		return means;
	}

	private List<RecentReport.Failure> earlierFailures(boolean detailed, int now) {
		return this.newestFailures.stream()
			.filter((counts) -> counts.hasExpired(now) && now - counts.last <= EARLIER_SECONDS)
			.map((counts) -> counts.report(detailed, now))
			.toList();
	}

	private void sampleHeap(int now) {
		if (now - this.heapSampled >= GarbageCollection.SAMPLE_SECONDS) {
			this.heapSampled = now;
			GarbageCollection.JVM.sample();
		}
	}

	private static List<RecentReport.Calls> report(Stream<CallCounts> counts, int now) {
		return counts.map((each) -> each.report(now)).filter((calls) -> calls.requests() > 0).toList();
	}

	private static String route(@Nullable CallLabels labels) {
		return (labels != null) ? labels.service() + "." + labels.method() : NO_HANDLER;
	}

	// Methods that are no longer called may hold the capacity
	private void freeCapacity(int now) {
		if (this.swept < now) {
			this.swept = now;
			methods(now).forEach((method) -> method.sweep(now));
		}
	}

	/** The calls of one route on one side. */
	private final class Method extends RecentTable.Entry {

		private final CallCounts counts;

		private final RecentTable<RpcPeer.Name, CallCounts> callers;

		private final LongAdder arrived = new LongAdder();

		private final LongAdder cancelledTimeouts = new LongAdder();

		private final LongAdder openStreams = new LongAdder();

		private final Progress progress;

		/** The last second in which a call timed out in a queue without a limit. */
		private volatile int overloaded = Integer.MIN_VALUE;

		/** The outgoing calls by the route of their handler. Null on other sides. */
		private final @Nullable RecentTable<String, CallCounts> nested;

		/** Null on other sides than the server's. */
		private final @Nullable Baseline baseline;

		/** The size of the largest recent payload, if it is large. */
		private volatile int largePayload;

		private volatile int largePayloadSeen = Integer.MIN_VALUE;

		private volatile boolean succeeded;

		/** Null until the first refusal that follows a success. */
		private volatile @Nullable Refusals refusals;

		private volatile @Nullable CallLabels waiting;

		private Method(Side side, String route) {
			this.counts = new CallCounts(side, route, "", null);
			this.callers = new RecentTable<>(RecentCalls.this.callerCapacity,
					(name) -> new CallCounts(side, route, name.certificate(), name.nodeId()));
			this.progress = new Progress(this.counts.route);
			this.baseline = (side == Side.SERVER) ? new Baseline(this.counts) : null;
			this.nested = (side != Side.CLIENT) ? null
					: new RecentTable<>(RecentCalls.this.nestedCapacity, (handler) -> new CallCounts(route, handler));
		}

		private Stream<CallCounts> nested(int now) {
			return (this.nested != null) ? this.nested.values(now) : Stream.empty();
		}

		private Optional<RecentReport.Refused> refused(int now) {
			Refusals known = this.refusals;
			return (known != null) ? known.report(this.counts, now) : Optional.empty();
		}

		private Optional<RecentReport.Trend> trend(int now) {
			return (this.baseline != null) ? this.baseline.report(now) : Optional.empty();
		}

		// A smaller payload replaces the maximum before that leaves the window
		private synchronized void recordLargePayload(int bytes, int now) {
			if (bytes >= this.largePayload || this.largePayloadSeen < now - WindowCounter.SECONDS / 2) {
				this.largePayload = bytes;
				this.largePayloadSeen = now;
			}
		}

		private void countRefusal(RpcStatus status, int now) {
			if (this.succeeded && this.counts.side == Side.SERVER) {
				// A race at the first refusal loses only a count
				Refusals known = Objects.requireNonNullElseGet(this.refusals, Refusals::new);
				this.refusals = known;
				known.add(status, now);
			}
		}

		private RecentReport.Calls report(int now) {
			return this.counts.report(this.arrived.sum() - this.counts.requests.total(), route(this.waiting), now);
		}

		private void count(MonitoredCall call, boolean failed, long millis, int now) {
			this.counts.add(failed, millis, now);
			if (this.baseline != null) {
				this.baseline.update(failed ? millis : 0, now);
			}
			count(this.callers, call.callerName(), failed, millis, now);
			CallLabels handler = call.handler();
			if (handler != null && this.nested != null) {
				String route = RecentCalls.this.handlers.getOrDefault(handler.service(), Map.of())
					.get(handler.method());
				count(this.nested, route, failed, millis, now);
			}
			sampleHeap(now);
		}

		private <K> void count(RecentTable<K, CallCounts> table, @Nullable K key, boolean failed, long millis,
				int now) {
			CallCounts counts = (key != null) ? table.use(key, now) : null;
			if (counts != null) {
				counts.add(failed, millis, now);
			}
			else if (key != null) {
				freeCapacity(now);
			}
		}

		private void record(CallFailure failure, String peer, String handler, boolean oneWay, String requestId,
				long millis, int now) {
			FailureCounts equal = Objects.requireNonNull(RecentCalls.this.failures.get(this.counts.side))
				.use(new FailureCounts.Key(this.counts, Details.name(peer), failure.status(), failure.reason(),
						Details.name(failure.subject()), handler, oneWay), now);
			if (equal != null) {
				equal.add(requestId, failure.thrown(), millis, now);
			}
		}

		@Override
		boolean sweep(int now) {
			this.callers.sweep(now);
			if (this.nested != null) {
				this.nested.sweep(now);
			}
			return super.sweep(now);
		}

	}

	private final class Monitor implements MethodMonitor {

		/** Null if only the calls tell their route. */
		private final @Nullable Method declared;

		private final RecentTable<String, Method> requested;

		private final boolean timed;

		/** Null for streams, which may stay open for any time. */
		private final @Nullable Progress progress;

		private Monitor(@Nullable Method declared, RecentTable<String, Method> requested, Interaction interaction) {
			this.declared = declared;
			this.requested = requested;
			this.timed = interaction == Interaction.REQUEST_RESPONSE;
			this.progress = (declared != null && (this.timed || interaction == Interaction.FIRE_AND_FORGET))
					? declared.progress : null;
		}

		private @Nullable Method method(MonitoredCall call, int now) {
			return (this.declared != null || Contract.isBuiltIn(call.requestedRoute())) ? this.declared
					: this.requested.use(call.requestedRoute(), now);
		}

		@Override
		public void begun() {
			countArrival();
			if (this.progress != null) {
				this.progress.begun(now());
			}
			else if (this.declared != null) {
				this.declared.openStreams.increment();
			}
		}

		private void countArrival() {
			if (this.timed && this.declared != null && this.declared.counts.side == Side.SERVER) {
				this.declared.arrived.increment();
			}
		}

		@Override
		public void rejected(MonitoredCall call, RpcStatus failure) {
			countArrival();
		}

		@Override
		public void handlerStarted(MonitoredCall call) {
			if (this.declared != null) {
				long nanos = RecentCalls.this.clock.getAsLong();
				this.declared.progress.handlerStarted(second(nanos));
				RecentCalls.this.busy.enter(this.declared.progress, call, nanos);
			}
		}

		@Override
		public void handlerReturned(MonitoredCall call) {
			RecentCalls.this.busy.leave(call);
		}

		@Override
		public void ended(MonitoredCall call, @Nullable RpcStatus failure, long nanos) {
			long end = call.started() + nanos;
			int now = second(end);
			// Counts the ticks, so that calls below a millisecond add up
			long millis = TimeUnit.NANOSECONDS.toMillis(end) - TimeUnit.NANOSECONDS.toMillis(call.started());
			if (this.progress != null) {
				this.progress.ended(failure == null || Refusals.include(failure), millis, now);
			}
			else if (this.declared != null) {
				this.declared.openStreams.decrement();
			}
			if (failure == null) {
				succeeded(call, this.timed ? millis : 0, now);
			}
		}

		private void succeeded(MonitoredCall call, long millis, int now) {
			Method method = method(call, now);
			if (method != null) {
				method.count(call, false, millis, now);
				if (!method.succeeded) {
					method.succeeded = true;
				}
				if (millis >= CallFailure.NOTICEABLE_MILLIS && call.handler() != null) {
					method.waiting = call.handler();
				}
			}
			Node node = this.timed ? call.node() : null;
			CallCounts peer = (node != null) ? RecentCalls.this.peers.use(node.id(), now) : null;
			if (peer != null && now - peer.first > WARM_UP_SECONDS) {
				peer.add(false, millis, now);
			}
		}

		@Override
		public void failed(MonitoredCall call, RpcStatus status, @Nullable Throwable cause) {
			long nanos = RecentCalls.this.clock.getAsLong();
			int now = second(nanos);
			Method method = method(call, now);
			if (method == null) {
				if (!CallFailure.isExpected(status, cause) && !Contract.isBuiltIn(call.requestedRoute())) {
					RecentCalls.this.lost = now;
				}
				return;
			}
			CallFailure failure = call.classify(status, cause);
			long millis = (call.started() != 0) ? TimeUnit.NANOSECONDS.toMillis(nanos - call.started()) : 0;
			boolean cancelled = status == RpcStatus.CANCELLED && failure == null;
			method.count(call, failure != null, (this.timed && !cancelled) ? millis : 0, now);
			if (failure == null && Refusals.include(status)) {
				method.countRefusal(status, now);
			}
			if (status == RpcStatus.CANCELLED && failure != null && method.counts.side != Side.CLIENT) {
				method.cancelledTimeouts.increment();
			}
			if (cancelled && this.timed && millis >= CallFailure.NOTICEABLE_MILLIS) {
				failure = new CallFailure(status, Reason.CANCELLED, "", null);
			}
			if (failure != null) {
				Node node = call.node();
				method.record(failure, (node != null) ? node.label() : "", route(call.handler()), call.hidesFailure(),
						call.requestId(), millis, now);
			}
		}

		@Override
		public void failedLate(MonitoredCall call, Throwable thrown) {
			if (this.declared == null) {
				return;
			}
			long nanos = RecentCalls.this.clock.getAsLong();
			int now = second(nanos);
			FailureCounts equal = RecentCalls.this.lateFailures
				.use(new FailureCounts.Key(this.declared.counts, "", RpcStatus.INTERNAL, Reason.EXCEPTION,
						Details.name(thrown.getClass().getName()), "", call.hidesFailure()), now);
			if (equal != null) {
				equal.add(call.requestId(), thrown, TimeUnit.NANOSECONDS.toMillis(nanos - call.started()), now);
			}
		}

		@Override
		public void slow(Thread thread, boolean eventLoop) {
			if (this.declared != null) {
				RecentCalls.this.stacks.add(this.declared.counts.route, thread, eventLoop, now());
			}
		}

		@Override
		public void largePayload(int bytes) {
			if (this.declared != null) {
				this.declared.recordLargePayload(bytes, now());
			}
		}

		@Override
		public void overloaded() {
			if (this.declared != null) {
				this.declared.overloaded = now();
			}
		}

	}

}
