package io.rpcnet.internal.proxy;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.Assert;
import reactor.core.publisher.Flux;

import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.balancer.BroadcastNodes;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.MethodAwareSelector;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.balancer.SingleNodeSelector;
import io.rpcnet.internal.balancer.node.MethodLatency;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.client.BroadcastWait;
import io.rpcnet.internal.client.CallerWarnings;
import io.rpcnet.internal.client.ClientFallback;
import io.rpcnet.internal.client.ClientInvoker;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.client.OneWayWindow;
import io.rpcnet.internal.client.RetryBudget;
import io.rpcnet.internal.client.result.PendingCalls;
import io.rpcnet.internal.client.settings.CallSettings;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.ContractSettings;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.codec.MethodCodecs;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.CallerSignature;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.ContractNames;
import io.rpcnet.internal.contract.DefaultMethods;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.forward.OverflowSelector;
import io.rpcnet.internal.forward.Regions;
import io.rpcnet.internal.lifecycle.OutgoingCalls;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.settings.Refreshable;
import io.rpcnet.internal.wire.RouteMetadata;

/**
 * Creates clients as JDK proxies. Their methods are prepared when the client is created.
 */
public final class ProxyRpcClientFactory implements RpcClientFactory, OutgoingCalls {

	private static final Logger logger = LoggerFactory.getLogger(ProxyRpcClientFactory.class);

	/** How long closing the connections waits for the answers to one-way calls. */
	private static final Duration LAST_WAIT = Duration.ofSeconds(8);

	private final NodeConnections connections;

	private final List<PayloadCodec> formats;

	private final ListedErrors listed;

	private final ClientSettings settings;

	private final Refreshable<ClientSettings> policies;

	private final List<RpcClientInterceptor> interceptors;

	private final CallMonitor monitor;

	private final @Nullable CallTracer tracer;

	private final ClientTokens tokens;

	private final @Nullable Regions regions;

	private final Function<Class<?>, @Nullable ClientFallback> fallbacks;

	private final StartupWarnings warnings;

	private final BroadcastWait broadcasts;

	private final ContractNames names = new ContractNames();

	private final Map<Class<?>, Client> clients = new ConcurrentHashMap<>();

	private final Map<Tagged, Client> tagged = new ConcurrentHashMap<>();

	private final PendingCalls pending = new PendingCalls();

	private final PendingCalls unanswered = new PendingCalls();

	private final DroppedOneWayCalls dropped;

	private volatile boolean ready;

	private volatile Consumer<Collection<ClientMethod>> check = (methods) -> {
	};

	/**
	 * Create the factory of an application whose calls may leave its region.
	 * @param regions the other regions, or null if there is none
	 * @param fallbacks returns the fallback of a contract, or null if it has none
	 * @param warnings receives the warnings about contracts
	 */
	public ProxyRpcClientFactory(NodeConnections connections, List<PayloadCodec> formats, ListedErrors listed,
			Refreshable<ClientSettings> settings, List<RpcClientInterceptor> interceptors, CallMonitor monitor,
			@Nullable CallTracer tracer, ClientTokens tokens, @Nullable Regions regions,
			Function<Class<?>, @Nullable ClientFallback> fallbacks, StartupWarnings warnings) {
		this.connections = connections;
		this.formats = List.copyOf(formats);
		this.listed = listed;
		this.settings = settings.initial();
		this.policies = settings;
		this.interceptors = List.copyOf(interceptors);
		this.monitor = monitor;
		this.dropped = new DroppedOneWayCalls(Side.CLIENT, monitor);
		this.tracer = tracer;
		this.tokens = tokens;
		this.regions = regions;
		this.fallbacks = fallbacks;
		this.warnings = warnings;
		this.broadcasts = new BroadcastWait(tracer, !interceptors.isEmpty());
	}

	@Override
	public <T> T create(Class<T> contract) {
		return create(contract, Map.of());
	}

	/**
	 * Return a client whose calls go to nodes with the given tags, unless a call chooses
	 * others.
	 * @param tags the tags; empty for those that are configured for the contract
	 */
	public <T> T create(Class<T> contract, Map<String, String> tags) {
		Client plain = client(contract);
		Client client = tags.isEmpty() ? plain
				: this.tagged.computeIfAbsent(new Tagged(contract, tags), (key) -> tagged(plain, key.tags()));
		return proxy(contract, client);
	}

	/**
	 * Return a client that calls a certain node.
	 * @param node the id of the node
	 */
	<T> T create(Class<T> contract, String node) {
		Client client = client(contract);
		return proxy(contract, client.only(new SingleNodeSelector(client.balancer(), node)));
	}

	/** Make calls as soon as the nodes that export a contract are known. */
	<R> Flux<R> broadcast(Class<?> contract, Function<List<Node>, Flux<R>> calls) {
		Client client = client(contract);
		return this.broadcasts.call(client.all(), this.tokens.callers(client.name(), false), calls);
	}

	private Client client(Class<?> contract) {
		Assert.isTrue(contract.isInterface(), () -> "'contract' must be an interface: " + contract.getName());
		return this.clients.computeIfAbsent(contract, (type) -> this.warnings.get(() -> prepare(type)));
	}

	private static <T> T proxy(Class<T> contract, Client client) {
		return contract.cast(Proxy.newProxyInstance(contract.getClassLoader(), new Class<?>[] { contract }, client));
	}

	/**
	 * Prepare for calls when the application is ready: update the connections, and load
	 * code that payloads need, on another thread.
	 */
	public void ready() {
		// No event tells that membership has started if this node is alone
		this.connections.refresh();
		this.ready = true;
		PayloadCodecs.prepareAside(this.formats);
	}

	@Override
	public void awaitCalls(long deadline) {
		Map<String, Long> left = this.pending.await(deadline);
		if (!left.isEmpty()) {
			logger.warn("The shutdown cuts off outgoing calls or their stages, because some are still in flight after "
					+ "'rpcnet.lifecycle.drain-timeout': {}. If the application keeps making calls, stop that in "
					+ "Lifecycle.stop() or for a ContextClosedEvent, because destroy methods run later", left);
		}
		this.unanswered.await(deadline);
	}

	@Override
	public void awaitOneWayCalls() {
		Map<String, Long> left = this.unanswered.await(System.nanoTime() + LAST_WAIT.toNanos());
		if (!left.isEmpty()) {
			logger
				.warn("Closing the connections although one-way calls are unanswered: {}. Those that wait in a node's queue still run, "
						+ "and the others are lost. To wait longer at shutdown, raise 'rpcnet.lifecycle.drain-timeout'",
						left);
		}
		this.dropped.summarize();
	}

	/** Check the methods of each client, including those that are created later. */
	public void check(Consumer<Collection<ClientMethod>> check) {
		this.check = check;
		this.clients.values().forEach((client) -> check.accept(client.methods().values()));
	}

	/** Return the methods of the clients that were created so far. */
	public Stream<ContractMethod> methods() {
		return this.clients.values()
			.stream()
			.flatMap((client) -> client.methods().values().stream())
			.map(ClientMethod::contractMethod);
	}

	private Client prepare(Class<?> type) {
		Contract contract = Contract.of(type);
		this.settings.uncalled().requireNoneFor(contract);
		this.names.add(type);
		ContractSettings own = this.settings.contract(contract.name());
		LoadBalancingSelector balancer = new LoadBalancingSelector(
				new NodeContract(contract.name(), contract.version()), this.connections, own.waitForWorker(),
				own.fixedAddresses());
		NodeSelector selector = OverflowSelector.of(balancer, this.regions);
		RetryBudget budget = new RetryBudget(System.nanoTime());
		Map<String, ClientMethod> methods = new HashMap<>();
		for (ContractMethod method : contract.methods()) {
			if (NonPublicResultCheck.isHidden(type, method.javaMethod())) {
				StartupWarning.UNUSABLE_TYPE.reportFor(contract.name(), logger, "Calls to '{}' will fail. {}",
						method.route(), NonPublicResultCheck.rejection(type, method.javaMethod()).getMessage());
			}
			else {
				methods.put(method.name(), method(contract, method, selector, own, budget));
			}
		}
		this.connections.add(balancer);
		this.check.accept(methods.values());
		if (this.ready) {
			PayloadCodecs.prepareAside(this.formats);
		}
		return new Client(type, contract.name(), balancer, new BroadcastNodes(balancer, this.connections), methods,
				contract.renamedMethods(), this.fallbacks.apply(type), this.warnings, null);
	}

	private ClientMethod method(Contract called, ContractMethod method, NodeSelector nodes, ContractSettings own,
			RetryBudget budget) {
		MethodCodec codec = new MethodCodecs(method, this.formats, this.listed, null).preferred(own.dataMimeType());
		codec.check(Side.CLIENT, method.route());
		boolean fixed = !own.addresses().isEmpty();
		String contract = method.service();
		int version = called.version();
		long signature = CallerSignature.ofType(called.type());
		NodeSelector selector = new MethodAwareSelector(nodes, method.route(), version, signature);
		OneWayWindow window = (method.interaction() == Interaction.FIRE_AND_FORGET)
				? new OneWayWindow(this.dropped, this.unanswered.of(method.route())) : null;
		return new ClientMethod(method, version, codec, selector, policy(method, version, signature, codec, Map.of()),
				this.interceptors, this.monitor.monitor(Side.CLIENT, method), this.tracer,
				this.tokens.ofRequests(contract, fixed), this.tokens.callers(contract, fixed),
				this.tokens.ofApplication(contract, fixed), this.tokens.withholding().of(contract), budget,
				new MethodLatency(), new CallerWarnings(), this.pending.of(method.route()), window);
	}

	private Supplier<ClientMethod.Policy> policy(ContractMethod method, int version, long signature, MethodCodec codec,
			Map<String, String> chosen) {
		ContractSettings own = this.settings.contract(method.service());
		String announced = own.addresses().isEmpty() ? this.settings.dataMimeType() : own.dataMimeType();
		String mimeType = codec.mimeType().equals(announced) ? null : codec.mimeType();
		Map<String, String> tags = own.of(method, chosen).tags();
		return this.policies.derive((current) -> {
			CallSettings settings = current.contract(method.service()).of(method, chosen).withTags(tags);
			return new ClientMethod.Policy(settings,
					new RouteMetadata(method.route(), version, mimeType, settings.retry().allowsRetries(),
							codec.arguments().form(), signature, CallerSignature.ofParameters(method)));
		});
	}

	private Client tagged(Client plain, Map<String, String> tags) {
		ContractSettings own = this.settings.contract(plain.name());
		if (!own.addresses().isEmpty()) {
			throw new FailureAnalyzedException(
					"A client of '%s' was requested with the tags %s, but the contract has fixed addresses, which have no tags."
						.formatted(plain.name(), tags.keySet()),
					"Remove the tags of @RpcClient, or the addresses of '%s' under 'rpcnet.client.contracts'."
						.formatted(plain.name()));
		}
		return plain.with((method) -> method.with(policy(method.contractMethod(), method.version(),
				CallerSignature.ofType(plain.type()), method.codec(), tags)));
	}

	/**
	 * The key of a cached client.
	 *
	 * @param contract the contract's interface
	 * @param tags the tags that its calls require
	 */
	private record Tagged(Class<?> contract, Map<String, String> tags) {

		private Tagged {
			tags = Map.copyOf(tags);
		}

	}

	/**
	 * A client as the handler of its proxy.
	 *
	 * @param type the contract's interface
	 * @param name the contract's name
	 * @param balancer chooses its nodes
	 * @param all finds the nodes of its broadcasts
	 * @param methods the methods by name, without those that cannot be called
	 * @param renamed the names that differ from those of the Java methods
	 * @param fallback responds to failed calls, or null
	 * @param startup prevents the calls of an application that will fail to start
	 * @param node replaces the selector of each method that is called, or null
	 */
	private record Client(Class<?> type, String name, LoadBalancingSelector balancer, BroadcastNodes all,
			Map<String, ClientMethod> methods, Map<Method, String> renamed, @Nullable ClientFallback fallback,
			StartupWarnings startup, @Nullable NodeSelector node) implements ClientHandler {

		private static final Object[] NO_ARGUMENTS = {};

		private Client {
			methods = Map.copyOf(methods);
		}

		private Client with(UnaryOperator<ClientMethod> change) {
			Map<String, ClientMethod> changed = new HashMap<>(this.methods);
			changed.replaceAll((name, method) -> change.apply(method));
			return new Client(this.type, this.name, this.balancer, this.all, changed, this.renamed, this.fallback,
					this.startup, this.node);
		}

		private Client only(NodeSelector node) {
			return new Client(this.type, this.name, this.balancer, this.all, this.methods, this.renamed, this.fallback,
					this.startup, node);
		}

		@Override
		public @Nullable ClientMethod find(Method method) {
			ClientMethod found = method.isDefault() ? null
					: this.methods.get(this.renamed.getOrDefault(method, method.getName()));
			return (found != null && this.node != null) ? found.with(this.node) : found;
		}

		@Override
		public @Nullable ClientFallback fallback(Method method) {
			return this.fallback;
		}

		@Override
		public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
				throws Throwable {
			@Nullable Object[] given = (arguments != null) ? arguments : NO_ARGUMENTS;
			if (method.getDeclaringClass() == Object.class) {
				return switch (method.getName()) {
					case "equals" -> proxy == given[0];
					case "hashCode" -> System.identityHashCode(proxy);
					default -> "RPC client of " + this.name;
				};
			}
			if (method.isDefault()) {
				return DefaultMethods.invoke(proxy, method, given);
			}
			ClientMethod called = find(method);
			if (called == null && NonPublicResultCheck.isHidden(this.type, method)) {
				throw NonPublicResultCheck.rejection(this.type, method);
			}
			if (called == null) {
				throw new UnsupportedOperationException("Not a remote method: " + method.toGenericString());
			}
			this.startup.requireNoErrors();
			return ClientInvoker.invoke(called, given, this.fallback);
		}

	}

}
