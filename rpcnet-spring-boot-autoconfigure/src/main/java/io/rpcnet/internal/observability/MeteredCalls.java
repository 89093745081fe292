package io.rpcnet.internal.observability;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.contract.Interaction;

/**
 * Records calls in the application's meter registry. Tag values come from contracts,
 * never from callers.
 */
public final class MeteredCalls implements CallMonitor {

	/**
	 * Buckets for latencies up to the default timeout, unless the application configures
	 * others.
	 */
	static final List<Duration> BUCKETS = List.of(Duration.ofMillis(1), Duration.ofMillis(5), Duration.ofMillis(10),
			Duration.ofMillis(50), Duration.ofMillis(100), Duration.ofMillis(500), Duration.ofSeconds(1),
			Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(10));

	private final MeterRegistry registry;

	private final Map<Side, IntSupplier> connections;

	private final Map<Side, SideMeters> sides = new ConcurrentHashMap<>();

	private final Map<Method, MethodMonitor> methods = new ConcurrentHashMap<>();

	/**
	 * Create the monitor.
	 * @param registry the registry for all meters
	 * @param connections the number of open connections, for each side where it is known
	 */
	public MeteredCalls(MeterRegistry registry, Map<Side, IntSupplier> connections) {
		this.registry = registry;
		this.connections = Map.copyOf(connections);
	}

	@Override
	public MethodMonitor monitor(Side side, String service, String method, Interaction interaction) {
		boolean stream = interaction == Interaction.REQUEST_STREAM || interaction == Interaction.REQUEST_CHANNEL;
		SideMeters meters = this.sides.computeIfAbsent(side, this::register);
		return this.methods.computeIfAbsent(new Method(side, service, method, stream),
				(key) -> new MeteredMethod(this.registry, meters, service, method, stream,
						() -> this.methods.remove(key)));
	}

	private SideMeters register(Side side) {
		SideMeters meters = SideMeters.register(this.registry, side);
		IntSupplier open = this.connections.get(side);
		if (open != null) {
			Gauge.builder("rpc.connections", open, IntSupplier::getAsInt)
				.description("Open connections")
				.tags(tags(side))
				.register(this.registry);
		}
		return meters;
	}

	static Tags tags(Side side) {
		return Tags.of("side", side.toString());
	}

	private record Method(Side side, String service, String method, boolean stream) {

	}

	/**
	 * Meters of one side, shared by all methods.
	 *
	 * @param side the side
	 * @param inFlight the number of open requests with at most one response
	 * @param in the sizes of received payloads
	 * @param out the sizes of sent payloads
	 */
	record SideMeters(Side side, LongAdder inFlight, DistributionSummary in, DistributionSummary out) {

		private static SideMeters register(MeterRegistry registry, Side side) {
			LongAdder inFlight = new LongAdder();
			Gauge.builder("rpc.requests.in.flight", inFlight, LongAdder::sum)
				.description("In-flight requests with at most one response")
				.tags(tags(side))
				.strongReference(true)
				.register(registry);
			return new SideMeters(side, inFlight, payload(registry, side, "in"), payload(registry, side, "out"));
		}

		private static DistributionSummary payload(MeterRegistry registry, Side side, String direction) {
			return DistributionSummary.builder("rpc.payload")
				.description("Total size of the payloads of a call in one direction")
				.baseUnit("bytes")
				.tags(tags(side).and("direction", direction))
				.register(registry);
		}

		DistributionSummary requests() {
			return (this.side != Side.CLIENT) ? this.in : this.out;
		}

		DistributionSummary responses() {
			return (this.side != Side.CLIENT) ? this.out : this.in;
		}

	}

}
