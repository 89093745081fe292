package io.rpcnet.internal.http.catalog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.RpcException;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.export.Catalog;
import io.rpcnet.internal.export.CatalogService;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * The contracts that this node offers over HTTP: its own, and on a director those that it
 * forwards. Thread-safe.
 */
public final class OfferedContracts {

	private final HttpSettings settings;

	/** The versions of each contract of this node, none if it is not offered. */
	private final SortedMap<String, List<OfferedContract>> own = new TreeMap<>();

	private final Map<String, List<String>> omissions = new TreeMap<>();

	private final @Nullable ForwardedContracts forwarded;

	/**
	 * Describe the contracts of this node.
	 * @param forwarded the contracts of other nodes, or null if this is not a director
	 */
	public OfferedContracts(HttpSettings settings, RouteTable routes, ObjectMapper json,
			@Nullable ForwardedContracts forwarded) {
		this.settings = settings;
		this.forwarded = forwarded;
		CatalogService catalog = (CatalogService) routes.service(Contract.of(Catalog.class));
		for (Contract contract : routes.allContracts()) {
			List<OfferedContract> versions = this.own.computeIfAbsent(contract.name(), (name) -> new ArrayList<>());
			if (settings.offers(contract.name())) {
				Catalog.ContractEntry entry = catalog.describe(contract);
				this.omissions.computeIfAbsent(contract.name(), (name) -> new ArrayList<>())
					.addAll(OfferedContract.reportOmitted(entry));
				versions.add(OfferedContract.of(entry, json));
				routes.prepareFormat(contract,
						settings.properties().lenient() ? PayloadCodecs.LENIENT_JSON : PayloadCodecs.STRICT_JSON);
			}
		}
	}

	/** Return the names of this node's contracts that are offered. */
	public List<String> ownNames() {
		return this.own.keySet().stream().filter(this.settings::offers).toList();
	}

	/** Return the warnings about methods that are not offered, by contract. */
	public Map<String, List<String>> omissions() {
		return this.omissions;
	}

	/** Return the names of all contracts of the application. */
	public List<String> exportedNames() {
		return this.own.keySet().stream().filter((name) -> !Contract.isBuiltIn(name)).toList();
	}

	/** Return whether a contract is offered, as far as the configuration tells. */
	public boolean mayOffer(String contract) {
		return (this.own.containsKey(contract) && this.settings.offers(contract)) || isForwarded(contract);
	}

	/** Return whether this node is a director. */
	public boolean forwards() {
		return this.forwarded != null;
	}

	/** Return whether calls to a contract go to another node, if any has it. */
	public boolean isForwarded(String contract) {
		return forwarding(contract) != null;
	}

	/** Return the forwarded contracts if a contract belongs to them, or else null. */
	public @Nullable ForwardedContracts forwarding(String contract) {
		return (this.forwarded != null && !this.own.containsKey(contract) && this.settings.offers(contract)
				&& this.forwarded.covers(contract)) ? this.forwarded : null;
	}

	/**
	 * Find the method that a request calls.
	 * @param timeout how long to wait for the description of a forwarded contract
	 * @return the method, or an {@link RpcException}
	 */
	public Mono<OfferedMethod> find(CallPath path, Duration timeout) {
		ForwardedContracts others = forwarding(path.contract());
		if (others != null) {
			return others.find(path, timeout);
		}
		return Mono.fromSupplier(() -> OfferedContract.find(this.own.getOrDefault(path.contract(), List.of()), path));
	}

	/**
	 * Return all contracts that are offered now. A contract is the same object for as
	 * long as its description does not change.
	 * @return the contracts, sorted by name, then by version
	 */
	public Mono<List<OfferedContract>> all() {
		Flux<OfferedContract> others = (this.forwarded != null) ? this.forwarded.all(this::isForwarded) : Flux.empty();
		return Flux.fromIterable(this.own.values())
			.flatMapIterable(Function.identity())
			.concatWith(others)
			.collectSortedList(Comparator.comparing(OfferedContract::name).thenComparing(OfferedContract::version));
	}

}
