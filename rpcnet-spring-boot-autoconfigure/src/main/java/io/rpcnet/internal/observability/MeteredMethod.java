package io.rpcnet.internal.observability;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.MonitoredCall;
import io.rpcnet.internal.call.RetryReason;

/**
 * Records the calls of one method on one side. The meters of successful calls exist from
 * the start, so that the first call counts in a rate. Those of failures are registered
 * with the first failure.
 */
final class MeteredMethod implements MethodMonitor {

	private final MeterRegistry registry;

	private final CallMetrics.SideMeters side;

	private final String service;

	private final Tags tags;

	/** The meters of this method, without those of its side. */
	private final Set<Meter> meters = ConcurrentHashMap.newKeySet();

	private final Runnable forgotten;

	private final Counter succeeded;

	private final AtomicReferenceArray<@Nullable Failures> failures = new AtomicReferenceArray<>(
			RpcStatus.values().length);

	private final Map<String, Counter> overflow = new ConcurrentHashMap<>();

	private final LongAdder open;

	private final Timer duration;

	/** The items of response streams, or null if there is at most one response. */
	private final @Nullable Counter items;

	private final @Nullable Timer firstItem;

	MeteredMethod(MeterRegistry registry, CallMetrics.SideMeters side, String service, String method, boolean stream,
			Runnable forgotten) {
		this.registry = registry;
		this.forgotten = forgotten;
		this.side = side;
		this.service = service;
		this.tags = CallMetrics.tags(side.side()).and("service", service, "method", method);
		this.succeeded = requests("OK");
		if (stream) {
			this.open = openStreams();
			this.duration = own(timer("rpc.stream.duration", "Duration of streams").register(registry));
			this.items = counter("rpc.stream.items", "Items in the responses of streams");
			this.firstItem = latency("rpc.stream.first.item", "Time to the first item of a response");
		}
		else {
			this.open = side.inFlight();
			this.duration = latency("rpc.latency", "Duration of calls with at most one response");
			this.items = null;
			this.firstItem = null;
		}
	}

	private Counter requests(String status) {
		return counter("rpc.requests", "Finished calls", "status", status);
	}

	private Counter errors(String type) {
		return counter("rpc.errors", "Failed calls", "type", type);
	}

	private Counter counter(String name, String description, String... tags) {
		return own(Counter.builder(name).description(description).tags(this.tags).tags(tags).register(this.registry));
	}

	private <M extends Meter> M own(M meter) {
		this.meters.add(meter);
		return meter;
	}

	private Timer latency(String name, String description) {
		return own(timer(name, description).serviceLevelObjectives(CallMetrics.BUCKETS).register(this.registry));
	}

	private Timer.Builder timer(String name, String description) {
		return Timer.builder(name).description(description).tags(this.tags);
	}

	private LongAdder openStreams() {
		LongAdder live = new LongAdder();
		own(Gauge.builder("rpc.streams.live", live, LongAdder::sum)
			.description("Open streams")
			.tags(this.tags)
			.strongReference(true)
			.register(this.registry));
		return live;
	}

	@Override
	public void begun() {
		this.open.increment();
	}

	@Override
	public void item() {
		if (this.items != null) {
			this.items.increment();
		}
	}

	@Override
	public void firstItem(long nanos) {
		if (this.firstItem != null) {
			this.firstItem.record(nanos, TimeUnit.NANOSECONDS);
		}
	}

	@Override
	public void repeated(RetryReason reason) {
		// Rare: the registry returns the same counter each time
		counter("rpc.retries", "Calls that were retried", "reason", reason.toString()).increment();
	}

	@Override
	public void overflowed(String region) {
		this.overflow
			.computeIfAbsent(region,
					(name) -> own(Counter.builder("rpc.overflow")
						.description("Calls that failed over to another region")
						.tags("service", this.service, "region", name)
						.register(this.registry)))
			.increment();
	}

	@Override
	public void fellBack(String reason) {
		counter("rpc.fallbacks", "Failed calls that a fallback has responded to", "reason", reason).increment();
	}

	@Override
	public void dropped(RpcStatus reason) {
		counter("rpc.oneway.dropped", "One-way calls that did not reach their handler", "reason",
				reason.name().toLowerCase(Locale.ROOT))
			.increment();
	}

	@Override
	public void ended(MonitoredCall call, @Nullable RpcStatus failure, long nanos) {
		this.open.decrement();
		this.duration.record(nanos, TimeUnit.NANOSECONDS);
		this.side.requests().record(call.requestBytes());
		if (failure == null) {
			this.succeeded.increment();
			this.side.responses().record(call.responseBytes());
		}
		else if (failure == RpcStatus.RESOURCE_EXHAUSTED && call.isCallersFault()) {
			// Alerts must not take the application's own rate limit for overload
			new Failures(requests(failure.name()), errors("too_many_requests")).count();
		}
		else {
			failures(failure).count();
		}
	}

	@Override
	public void rejected(MonitoredCall call, RpcStatus failure) {
		failures(failure).count();
	}

	@Override
	public void forget() {
		this.forgotten.run();
		this.meters.forEach(this.registry::remove);
		this.meters.clear();
	}

	private Failures failures(RpcStatus status) {
		Failures known = this.failures.get(status.ordinal());
		if (known == null) {
			// The registry returns the same meters if two threads get here
			known = new Failures(requests(status.name()), errors(status.name().toLowerCase(Locale.ROOT)));
			this.failures.set(status.ordinal(), known);
		}
		return known;
	}

	private record Failures(Counter requests, Counter errors) {

		private void count() {
			this.requests.increment();
			this.errors.increment();
		}

	}

}
