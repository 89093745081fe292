package io.rpcnet.internal.observability;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.RouteParts;
import io.rpcnet.internal.security.RejectedCall;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * The meters of calls: by method, by called node, and of denied access. None is
 * registered before there is a service or a client. The tag values of methods come from
 * contracts, never from callers.
 */
public final class CallMetrics
		implements CallMonitor, NodeMonitor.Source, RejectedCallListener, CountedCalls, AutoCloseable {

	/**
	 * Buckets for latencies up to the default timeout, unless the application configures
	 * others.
	 */
	static final Duration[] BUCKETS = { Duration.ofMillis(1), Duration.ofMillis(5), Duration.ofMillis(10),
			Duration.ofMillis(50), Duration.ofMillis(100), Duration.ofMillis(500), Duration.ofSeconds(1),
			Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(10) };

	private final MeterRegistry registry;

	private final MeteredNodes nodes;

	private final Map<Side, IntSupplier> connections;

	private final Map<Side, SideMeters> sides = new ConcurrentHashMap<>();

	private final Map<Method, MethodMonitor> methods = new ConcurrentHashMap<>();

	/**
	 * Create the monitor.
	 * @param registry the registry for all meters
	 * @param connections the number of open connections, for each side where it is known
	 */
	public CallMetrics(MeterRegistry registry, Map<Side, IntSupplier> connections) {
		this.registry = registry;
		this.nodes = new MeteredNodes(registry, RpcScheduler.TIMERS.get());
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

	@Override
	public NodeMonitor monitor(String label) {
		return this.nodes.monitor(label);
	}

	@Override
	public void rejected(RejectedCall call) {
		Counter.builder("rpc.refusals")
			.description("Calls that the caller is not authorized to make")
			.tag("service", RouteParts.contract(call.route()))
			.tag("method", RouteParts.method(call.route()))
			.tag("type", call.status().name().toLowerCase(Locale.ROOT))
			.tag("enforced", Boolean.toString(call.enforced()))
			.register(this.registry)
			.increment();
	}

	@Override
	public Calls count() {
		return new MeterCounts(this.registry).count();
	}

	@Override
	public void close() {
		this.nodes.close();
	}

	private SideMeters register(Side side) {
		LongAdder inFlight = new LongAdder();
		Gauge.builder("rpc.requests.in.flight", inFlight, LongAdder::sum)
			.description("In-flight requests with at most one response")
			.tags(tags(side))
			.strongReference(true)
			.register(this.registry);
		IntSupplier open = this.connections.get(side);
		if (open != null) {
			Gauge.builder("rpc.connections", open, IntSupplier::getAsInt)
				.description("Open connections")
				.tags(tags(side))
				.register(this.registry);
		}
		DistributionSummary in = payload(side, "in");
		DistributionSummary out = payload(side, "out");
		return (side != Side.CLIENT) ? new SideMeters(side, inFlight, in, out)
				: new SideMeters(side, inFlight, out, in);
	}

	private DistributionSummary payload(Side side, String direction) {
		return DistributionSummary.builder("rpc.payload")
			.description("Total size of the payloads of a call in one direction")
			.baseUnit("bytes")
			.tags(tags(side).and("direction", direction))
			.register(this.registry);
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
	 * @param requests the sizes of request payloads
	 * @param responses the sizes of response payloads
	 */
	record SideMeters(Side side, LongAdder inFlight, DistributionSummary requests, DistributionSummary responses) {

	}

}
