package io.rpcnet.internal.server.route;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.RpcContract;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.Side;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.contract.NonBlockingMethods;
import io.rpcnet.internal.contract.RouteParts;
import io.rpcnet.internal.export.Health;
import io.rpcnet.internal.export.ServiceBean;
import io.rpcnet.internal.security.AccessRule;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.ExportedContract;
import io.rpcnet.internal.server.limit.HiddenQueues;
import io.rpcnet.internal.server.pool.HandlerSchedulers;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.wire.RouteNames;
import io.rpcnet.service.HandlerProperties;

/**
 * The routes that this node serves, fixed at startup.
 */
public final class RouteTable {

	private static final String OWN_ROUTE = "Rename one contract with @RpcContract(name = …), give it another version, "
			+ "or remove one of the services.";

	private static final String OWN_INTERFACE = "If '%s' is not meant to be called remotely, put @RpcContract on "
			+ "the remote interfaces of both services, so that only those interfaces are exported. "
			+ "Otherwise, remove the interface from one of the services.";

	/** The versions of each route, the oldest first. */
	private final Map<String, List<ServiceMethod>> routes = new HashMap<>();

	private final List<Contract> contracts = new ArrayList<>();

	private final List<Service> services = new ArrayList<>();

	/** The contracts that access rules apply to. */
	private final List<Ruled> ruled = new ArrayList<>();

	private RouteNames names = RouteNames.NONE;

	private final List<PayloadCodec> formats;

	private final ListedErrors listed;

	private final Scheduler handlers;

	private final CallMonitor monitor;

	private final HandlerLimits limits = new HandlerLimits();

	private final MethodMonitor unknownRoute;

	/**
	 * Create the table.
	 * @param formats the payload formats that every route supports
	 * @param listed the business errors of all methods
	 * @param handlers the scheduler of methods that may block
	 * @throws FailureAnalyzedException if a contract cannot be exported or has a reserved
	 * name, or two services export the same route
	 */
	public RouteTable(List<ServiceBean> services, List<PayloadCodec> formats, ListedErrors listed, Scheduler handlers,
			CallMonitor monitor) {
		this.formats = formats;
		this.listed = listed;
		this.handlers = handlers;
		this.monitor = monitor;
		this.unknownRoute = monitor.monitor(Side.SERVER, CallMonitor.UNKNOWN, CallMonitor.UNKNOWN,
				Interaction.REQUEST_RESPONSE);
		for (ServiceBean service : services) {
			List<Contract> exported = service.contracts();
			this.services.add(new Service(service.name(), service.type().get(), exported));
			Set<ContractMethod> nonBlocking = NonBlockingMethods.find(service.type().get(), service.factory(),
					exported);
			for (Contract contract : exported) {
				requireNotReserved(contract);
				add(contract, service.bean(), nonBlocking);
				this.ruled.add(new Ruled(contract,
						() -> new ExportedContract(contract, service.type().get(), service.factory(), exported)));
			}
		}
		indexNames();
	}

	private void indexNames() {
		Set<String> tags = new HashSet<>(this.routes.keySet());
		methods().forEach((method) -> tags.add(method.signature().hashes()));
		this.names = new RouteNames(tags);
	}

	private static void requireNotReserved(Contract contract) {
		if (contract.isBuiltIn()) {
			throw new FailureAnalyzedException(
					"The contract of %s is named '%s'. Names that begin with '%s' are reserved for built-in services."
						.formatted(contract.type().getName(), contract.name(), Contract.BUILT_IN),
					"Choose another name in @RpcContract(name = …).");
		}
	}

	/**
	 * Add a built-in service. It is called like any other, but {@link #contracts} leaves
	 * it out.
	 */
	public void addBuiltIn(Object service) {
		List<Contract> contracts = Contract.exportedBy(service.getClass());
		for (Contract contract : contracts) {
			add(contract, service, Set.of());
			// Any peer that can connect may request the health of this node
			if (contract.type() != Health.class) {
				this.ruled.add(
						new Ruled(contract, () -> new ExportedContract(contract, service.getClass(), null, contracts)));
			}
		}
		indexNames();
	}

	/**
	 * Add a built-in service with separate rules. The properties and annotations of the
	 * application do not change them.
	 * @param rules the rule of each method, by name
	 */
	public void addBuiltIn(Object service, Map<String, AccessRule> rules) {
		Contract.exportedBy(service.getClass()).forEach((contract) -> {
			add(contract, service, Set.of());
			protect(contract, (method) -> Objects.requireNonNull(rules.get(method.name()), method::route));
		});
		indexNames();
	}

	private void add(Contract contract, Object service, Set<ContractMethod> nonBlocking) {
		this.contracts.add(contract);
		contract.methods()
			.forEach((method) -> add(contract, new ServiceMethod(contract, method, service,
					nonBlocking.contains(method), this.formats, this.listed, this.handlers, this.monitor)));
	}

	private void add(Contract contract, ServiceMethod added) {
		ContractMethod method = added.contractMethod();
		ServiceMethod owner = find(method.route(), contract.version());
		if (owner != null) {
			throw new FailureAnalyzedException(
					"Route '%s' (version %d) is exported by both '%s' and '%s'. A route can have only one owner."
						.formatted(method.route(), contract.version(), name(owner.service()), name(added.service())),
					(isBeside(contract.type(), owner.service()) && isBeside(contract.type(), added.service()))
							? OWN_INTERFACE.formatted(contract.type().getSimpleName()) : OWN_ROUTE);
		}
		List<ServiceMethod> versions = this.routes.computeIfAbsent(method.route(), (route) -> new ArrayList<>());
		versions.add(added);
		versions.sort(Comparator.comparingInt(ServiceMethod::version));
	}

	private static boolean isBeside(Class<?> type, Object service) {
		List<Contract> exported = Contract.exportedBy(AopUtils.getTargetClass(service));
		return !type.isAnnotationPresent(RpcContract.class) && exported.size() > 1
				&& exported.stream().anyMatch((contract) -> contract.type() == type);
	}

	private static String name(Object service) {
		return AopUtils.getTargetClass(service).getName();
	}

	/**
	 * Return the method of a route, or null when there is no such route or version.
	 * @param route the route, as {@code Contract.method}
	 * @param version the contract's version, or 0 for the newest
	 */
	public @Nullable ServiceMethod find(String route, int version) {
		List<ServiceMethod> versions = this.routes.getOrDefault(route, List.of());
		for (int i = versions.size() - 1; i >= 0; i--) {
			ServiceMethod method = versions.get(i);
			if (version == 0 || version == method.version()) {
				return method;
			}
		}
		return null;
	}

	/**
	 * Return a similar route of the same contract, or null if there is none.
	 */
	public @Nullable String similar(String route) {
		String contract = RouteParts.contract(route) + ".";
		List<String> others = this.routes.keySet()
			.stream()
			.filter((other) -> other.startsWith(contract) && !other.equals(route))
			.toList();
		return RelaxedName.similar(route, others);
	}

	/**
	 * Return whether this node exports the contract of a route, in any version, or the
	 * route names a built-in service.
	 */
	public boolean hasContractOf(String route) {
		if (this.routes.containsKey(route) || Contract.isBuiltIn(route)) {
			return true;
		}
		String contract = RouteParts.contract(route);
		return this.contracts.stream().anyMatch((own) -> own.name().equals(contract));
	}

	/**
	 * Apply the access rules, now and whenever they change.
	 */
	public void protect(AccessRules rules) {
		rules.read(() -> this.ruled.stream().map((each) -> each.exported().get()).toList(), () -> this.ruled
			.forEach((each) -> protect(each.contract(), (method) -> rules.now().of(each.contract(), method))));
	}

	private void protect(Contract contract, Function<ContractMethod, AccessRule> rules) {
		methods(contract).forEach((method) -> method.protect(rules.apply(method.contractMethod())));
	}

	/**
	 * Choose which blocking handlers are interrupted when their call is cancelled, how
	 * many calls each method handles at once, and whether slow queues reject calls.
	 */
	public void apply(HandlerProperties properties, HandlerSettings settings) {
		methods().forEach((method) -> method.configure(
				settings.interrupts(method.contractMethod(), properties.interruptOnCancel()),
				properties.earlyRejection()));
		limit(settings);
	}

	/**
	 * Watch the methods whose calls may queue inside the application.
	 * @param adaptiveLimit whether such a queue leads to a limit, instead of a warning
	 */
	public void watchHiddenQueues(boolean adaptiveLimit) {
		HiddenQueues node = new HiddenQueues(adaptiveLimit);
		for (ServiceMethod method : applicationMethods().toList()) {
			if (method.mayHideQueue(HandlerSchedulers.isPool(this.handlers))) {
				method.watchHiddenQueue(node);
			}
		}
	}

	/** Set how many calls each method handles at once. */
	public synchronized void limit(HandlerSettings settings) {
		methods().forEach((method) -> method.setLimit(this.limits.of(method.contractMethod(), settings)));
	}

	/**
	 * Return whether a route leads to a service.
	 */
	public boolean leadsTo(Object service) {
		return methods().anyMatch((method) -> method.service() == service);
	}

	private Stream<ServiceMethod> methods() {
		return this.routes.values().stream().flatMap(List::stream);
	}

	/** Return the methods of an exported contract. */
	public Stream<ServiceMethod> methods(Contract contract) {
		return contract.methods()
			.stream()
			.map((method) -> Objects.requireNonNull(find(method.route(), contract.version()), method::route));
	}

	/** Return the methods of the application's services. */
	public Stream<ServiceMethod> applicationMethods() {
		return methods().filter((method) -> !Contract.isBuiltIn(method.contractMethod().route()));
	}

	/**
	 * Return the monitor of calls whose route does not exist.
	 */
	public MethodMonitor unknownRoute() {
		return this.unknownRoute;
	}

	/** Return the business errors that the application lists for all methods. */
	public ListedErrors listedErrors() {
		return this.listed;
	}

	/**
	 * Return the monitor of all calls.
	 */
	public CallMonitor monitor() {
		return this.monitor;
	}

	/**
	 * Return the names of the routes, so that decoded requests share their strings.
	 */
	public RouteNames names() {
		return this.names;
	}

	/**
	 * Load what some payloads need and startup has skipped, on another thread.
	 */
	public void prepareFormats() {
		PayloadCodecs.prepareAside(this.formats);
	}

	/**
	 * Prepare a format for the methods of a contract, so that no call has to.
	 */
	public void prepareFormat(Contract contract, String mimeType) {
		methods(contract).forEach((method) -> method.codec(mimeType));
	}

	/**
	 * Return the contracts of the application, which other nodes learn about.
	 */
	public List<Contract> contracts() {
		return this.contracts.stream().filter((contract) -> !contract.isBuiltIn()).toList();
	}

	/** Return the services of the application. */
	public List<Service> services() {
		return List.copyOf(this.services);
	}

	/**
	 * Return all contracts, built-in ones included, sorted by name, then by version.
	 */
	public List<Contract> allContracts() {
		return this.contracts.stream()
			.sorted(Comparator.comparing(Contract::name).thenComparing(Contract::version))
			.toList();
	}

	/**
	 * Return the class of the service that implements one of these contracts.
	 */
	public Class<?> serviceType(Contract contract) {
		return AopUtils.getTargetClass(service(contract));
	}

	/** Return the bean that implements an exported contract. */
	public Object service(Contract contract) {
		return methods(contract).findFirst().orElseThrow().service();
	}

	/**
	 * A service of the application.
	 *
	 * @param name the name of its bean
	 * @param type its class behind all proxies
	 * @param contracts the contracts that it exports, at least one
	 */
	public record Service(String name, Class<?> type, List<Contract> contracts) {

	}

	/**
	 * A contract that needs access rules.
	 *
	 * @param exported describes it to the rules
	 */
	private record Ruled(Contract contract, Supplier<ExportedContract> exported) {

	}

}
