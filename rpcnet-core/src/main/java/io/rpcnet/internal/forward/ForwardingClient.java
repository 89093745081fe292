package io.rpcnet.internal.forward;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.ForwardedRequest;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.ContractSettings;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.credentials.TokenWithholding;
import io.rpcnet.internal.settings.Refreshable;
import io.rpcnet.internal.wire.ArgumentForm;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Passes requests of other applications on to nodes of the cluster, without reading their
 * payloads. Thread-safe.
 * <p>
 * Routes come from the network. What is kept for a contract is limited by what members
 * export, and what is kept for a route by a number.
 */
public final class ForwardingClient implements AutoCloseable {

	private static final int MAX_ROUTES = 1000;

	/**
	 * The most combinations of version, format, signature and interaction kept for a
	 * route.
	 */
	private static final int MAX_VARIANTS = 16;

	/** Stands for all contracts that no member has exported. */
	private static final String UNKNOWN = LoadBalancingSelector.NO_CONTRACT;

	private static final Pattern MIME_TYPE = Pattern.compile("[\\x21-\\x7E]{1,128}");

	private final NodeConnections connections;

	private final Refreshable<ClientSettings> settings;

	private final TokenWithholding withholding;

	private final CallMonitor monitor;

	private final @Nullable CallTracer tracer;

	private final @Nullable Regions regions;

	private final DroppedOneWayCalls dropped;

	private final Map<Interaction, MethodCodec> codecs = AnyContract.codecs();

	private final Map<NodeContract, ForwardedContract> contracts = new ConcurrentHashMap<>();

	private final Map<String, Variant[]> routes = new ConcurrentHashMap<>();

	/**
	 * Create the client.
	 * @param tracer creates the spans of calls, or null without tracing
	 * @param regions the other regions, or null if calls never leave this one
	 */
	public ForwardingClient(NodeConnections connections, Refreshable<ClientSettings> settings,
			TokenWithholding withholding, CallMonitor monitor, @Nullable CallTracer tracer, @Nullable Regions regions) {
		this.connections = connections;
		this.settings = settings;
		this.withholding = withholding;
		this.monitor = monitor;
		this.tracer = tracer;
		this.regions = regions;
		this.dropped = new DroppedOneWayCalls(Side.FORWARD, monitor);
	}

	@Override
	public void close() {
		this.dropped.summarize();
	}

	/**
	 * Connect to the nodes that export a contract, now and in the future.
	 * @param contract the name of the contract
	 */
	public void follow(String contract) {
		contract(new NodeContract(contract, LoadBalancingSelector.ANY_VERSION));
	}

	/**
	 * Return whether a contract was called since this method was last called for it.
	 */
	boolean getAndClearUsed(String contract) {
		return versions(contract).stream().filter((version) -> version.getValue().getAndClearUsed()).count() > 0;
	}

	/**
	 * Stop following a contract that no node exports, and remove its routes and metrics.
	 */
	void forget(String contract) {
		for (Map.Entry<NodeContract, ForwardedContract> version : versions(contract)) {
			this.contracts.remove(version.getKey());
			this.connections.remove(version.getValue().workers());
			version.getValue().forgetMetrics();
		}
		this.routes.values().removeIf((variants) -> variants[0].contract().workers().contract().equals(contract));
		if (this.regions != null) {
			this.regions.displacedContracts().forget(contract);
		}
	}

	private List<Map.Entry<NodeContract, ForwardedContract>> versions(String contract) {
		return this.contracts.entrySet().stream().filter((entry) -> entry.getKey().name().equals(contract)).toList();
	}

	/** Run a task on an event loop, unless the application stops before. */
	void schedule(Runnable task, Duration delay) {
		this.connections.schedule(task, delay);
	}

	/**
	 * Return whether a contract is followed.
	 * @param contract the name of the contract
	 * @return whether requests to it can be passed on
	 */
	public boolean follows(String contract) {
		return this.contracts.containsKey(new NodeContract(contract, LoadBalancingSelector.ANY_VERSION));
	}

	/**
	 * Return the workers of a contract in this region, whatever its version.
	 * @param contract the name of the contract
	 * @return their selector, or null if the contract is not followed
	 */
	public @Nullable LoadBalancingSelector workers(String contract) {
		ForwardedContract followed = this.contracts.get(new NodeContract(contract, LoadBalancingSelector.ANY_VERSION));
		return (followed != null) ? followed.workers() : null;
	}

	/**
	 * Return whether calls to a contract may go to another region. Then they can be
	 * passed on even if no member exports it.
	 * @param contract the name of the contract
	 * @return whether the settings allow it
	 */
	public boolean mayLeave(String contract) {
		return this.regions != null && this.regions.mayTake(contract);
	}

	/**
	 * Return whether a request to a route was passed on before.
	 * @param route the route
	 * @return true only if its contract is followed
	 */
	public boolean knows(String route) {
		return this.routes.containsKey(route);
	}

	ClientMethod method(ForwardedRequest request, Interaction interaction) {
		Variant[] variants = this.routes.get(request.metadata().route());
		if (variants != null) {
			for (Variant variant : variants) {
				if (variant.fits(request, interaction)) {
					variant.contract().use();
					return variant.method();
				}
			}
		}
		return prepare(request, interaction);
	}

	private ClientMethod prepare(ForwardedRequest request, Interaction interaction) {
		String route = request.metadata().route();
		int version = request.metadata().version();
		String dataMimeType = request.dataMimeType();
		if (!MIME_TYPE.matcher(dataMimeType).matches()
				|| route.getBytes(StandardCharsets.UTF_8).length > RouteMetadata.MAX_ROUTE_BYTES) {
			throw new RpcException(RpcStatus.INVALID_ARGUMENT,
					"The route or the data MIME type of the request is malformed.");
		}
		NodeContract requested = new NodeContract(request.contract(), version);
		boolean exported = this.contracts.containsKey(requested) || this.connections.directory()
			.nodes()
			.stream()
			.anyMatch((node) -> node.contracts().contains(requested));
		// A node that has another version reports which ones there are. Names that no
		// member has exported share one entry
		ForwardedContract contract = contract(exported ? requested : new NodeContract(
				follows(request.contract()) ? request.contract() : UNKNOWN, LoadBalancingSelector.ANY_VERSION));
		contract.use();
		String announced = dataMimeType.equals(this.settings.initial().dataMimeType()) ? null : dataMimeType;
		ClientMethod prepared = contract.method(request.metadata(), announced, interaction,
				Objects.requireNonNull(this.codecs.get(interaction)));
		if (exported && (this.routes.size() < MAX_ROUTES || knows(route))) {
			Variant added = new Variant(version, request.metadata().fromRegion(), request.metadata().repeatable(),
					request.metadata().arguments(), request.metadata().signature(), request.metadata().parameters(),
					dataMimeType, interaction, contract, prepared);
			this.routes.merge(route, new Variant[] { added }, (known, single) -> (known.length < MAX_VARIANTS)
					? ObjectUtils.addObjectToArray(known, added) : known);
		}
		return prepared;
	}

	private ForwardedContract contract(NodeContract contract) {
		ForwardedContract known = this.contracts.get(contract);
		return (known != null) ? known : this.contracts.computeIfAbsent(contract, this::open);
	}

	private ForwardedContract open(NodeContract contract) {
		ContractSettings own = this.settings.initial().contract(contract.name());
		LoadBalancingSelector balancer = new LoadBalancingSelector(contract, this.connections, own.waitForWorker(),
				own.fixedAddresses());
		this.connections.add(balancer);
		NodeSelector selector = (this.regions != null && contract.name().equals(UNKNOWN))
				? new OverflowSelector(balancer, this.regions) : OverflowSelector.of(balancer, this.regions);
		return new ForwardedContract(contract.name(), selector, this.settings, this.monitor, this.tracer,
				this.withholding.of(contract.name()));
	}

	/**
	 * Return the span of a request, to be the parent of the span that its receiver gets.
	 * Null if this node does not trace it.
	 */
	@Nullable CallSpan span(ClientMethod method, ForwardedRequest request) {
		CallMetadata received = request.metadata();
		return (this.tracer != null) ? this.tracer.server(method.contractMethod(), received.requestId(),
				request.peer().address(), received.trace(), received.baggage()) : null;
	}

	/**
	 * Report a one-way call that was not passed on.
	 * @param method the method, or null if the request is malformed
	 */
	void reportDropped(@Nullable ClientMethod method, ForwardedRequest request, Throwable failure) {
		String requestId = request.metadata().requestId();
		MethodMonitor counted = (method != null) ? method.monitor() : this.monitor.monitor(Side.FORWARD,
				CallMonitor.UNKNOWN, CallMonitor.UNKNOWN, Interaction.FIRE_AND_FORGET);
		this.dropped.report(counted, request.metadata().route(), requestId,
				WireErrors.decode(failure, requestId, false));
	}

	/**
	 * A prepared method of a route.
	 *
	 * @param version the version of the contract, or 0 for any
	 * @param fromRegion whether the requests come from another region
	 * @param repeatable whether the requests may be sent to several nodes
	 * @param arguments how the requests carry their arguments
	 * @param signature the hash of their caller's interface
	 * @param parameters the hashes of its parameter names
	 * @param dataMimeType the format of the payloads
	 * @param interaction the interaction of the request
	 * @param contract the contract of the route
	 * @param method sends the requests
	 */
	private record Variant(int version, boolean fromRegion, boolean repeatable, ArgumentForm arguments, long signature,
			String parameters, String dataMimeType, Interaction interaction, ForwardedContract contract,
			ClientMethod method) {

		boolean fits(ForwardedRequest request, Interaction requested) {
			return this.interaction == requested && this.version == request.metadata().version()
					&& this.fromRegion == request.metadata().fromRegion()
					&& this.repeatable == request.metadata().repeatable()
					&& this.arguments == request.metadata().arguments()
					&& this.signature == request.metadata().signature()
					&& this.parameters.equals(request.metadata().parameters())
					&& this.dataMimeType.equals(request.dataMimeType());
		}

	}

}
