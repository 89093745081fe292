package io.rpcnet.internal.export;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.RouteForwarder;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.schema.ContractDescription;
import io.rpcnet.internal.schema.PayloadSchemas;

/**
 * Describes the contracts of this node, each when it is first requested.
 */
public final class CatalogService implements Catalog {

	private final Supplier<List<Contract>> contracts;

	private final BiFunction<ObjectMapper, Contract, ContractDescription> schemas;

	private final Map<Class<?>, ContractEntry> described = new ConcurrentHashMap<>();

	private final Supplier<Stream<RouteForwarder>> forwarders;

	private final OtherCatalog other;

	private final Supplier<ObjectMapper> json = SingletonSupplier.of(PayloadCodecs::jsonMapper);

	/**
	 * Create the service.
	 * @param contracts returns the contracts in order
	 * @param schemas describes a contract, called once for each
	 * @param forwarders returns what forwards calls to the contracts of other nodes
	 * @param other asks another node about one of these contracts. May block
	 */
	public CatalogService(Supplier<List<Contract>> contracts,
			BiFunction<ObjectMapper, Contract, ContractDescription> schemas,
			Supplier<Stream<RouteForwarder>> forwarders, OtherCatalog other) {
		this.contracts = contracts;
		this.schemas = schemas;
		this.forwarders = forwarders;
		this.other = other;
	}

	@Override
	public Services services() {
		return new Services(this.contracts.get().stream().map(this::describe).toList(),
				this.forwarders.get().flatMap((forwarder) -> forwarder.contracts().stream()).toList());
	}

	@Override
	public Mono<Services> methods() {
		// Runs on event loops, which must not wait for each other
		return Mono.fromSupplier(() -> new Services(
				this.contracts.get().stream().map((contract) -> entry(contract, CatalogService::name)).toList(),
				List.of()));
	}

	@Override
	public Services contract(String name, RpcContext context) {
		List<ContractEntry> own = this.contracts.get()
			.stream()
			.filter((contract) -> contract.name().equals(name))
			.map(this::describe)
			.toList();
		if (!own.isEmpty() || this.forwarders.get().noneMatch((forwarder) -> forwarder.isForwarded(name))) {
			return new Services(own, List.of());
		}
		byte[] response = this.other.ask(name, context);
		List<ContractEntry> others = (response != null)
				? this.json.get().readValue(response, Services.class).contracts() : List.of();
		return new Services(others.stream().filter((contract) -> contract.name().equals(name)).toList(), List.of());
	}

	/** Return the description of a contract of this node, which must not be changed. */
	public ContractEntry describe(Contract contract) {
		return this.described.computeIfAbsent(contract.type(),
				(type) -> entry(contract, this.schemas.apply(this.json.get(), contract)));
	}

	/**
	 * Return a contract as the catalog describes it.
	 */
	public static ContractEntry entry(Contract contract, ContractDescription description) {
		return entry(contract, (method) -> describe(method, description));
	}

	private static ContractEntry entry(Contract contract, Function<ContractMethod, MethodEntry> methods) {
		return new ContractEntry(contract.name(), contract.version(),
				contract.methods().stream().map(methods).toList());
	}

	private static MethodEntry name(ContractMethod method) {
		return new MethodEntry(method.name(), method.interaction().toString(), null, null, null, null, null, null);
	}

	private static MethodEntry describe(ContractMethod method, ContractDescription contract) {
		PayloadSchemas schemas = new PayloadSchemas(contract, contract.method(method.name()));
		boolean channel = method.stream() != null;
		List<String> names = method.values().stream().map(ContractMethod.Parameter::name).toList();
		return new MethodEntry(method.name(), method.interaction().toString(), channel ? schemas.arguments() : null,
				channel ? schemas.item() : schemas.arguments(), schemas.response(),
				(names.isEmpty() || names.contains(null)) ? null : names, method.idempotent() ? true : null,
				method.errors().isEmpty() ? null : errors(method, schemas));
	}

	private static List<ErrorEntry> errors(ContractMethod method, PayloadSchemas schemas) {
		return method.errors()
			.stream()
			.map((error) -> new ErrorEntry(error.type(), error.status().name(), schemas.details(error.type())))
			.sorted(Comparator.comparing(ErrorEntry::type))
			.toList();
	}

	/**
	 * Asks another node.
	 */
	@FunctionalInterface
	public interface OtherCatalog {

		/**
		 * Ask a node that exports a contract to describe it. Blocks.
		 * @param contract the name of the contract
		 * @param caller the call to this node, on whose behalf it asks
		 * @return the response of {@code rpcnet.Catalog} as JSON, or null if no node
		 * responds
		 */
		byte @Nullable [] ask(String contract, RpcContext caller);

	}

}
