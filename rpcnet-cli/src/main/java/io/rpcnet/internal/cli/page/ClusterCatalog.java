package io.rpcnet.internal.cli.page;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.json.Json;

/**
 * Caches the descriptions of all contracts of a cluster. Each contract is requested from
 * one node that serves it, and again only when that node has left. Blocks. Thread-safe.
 */
public final class ClusterCatalog {

	/** How long a failed request is not retried. */
	static final Duration RETRY_DELAY = Duration.ofSeconds(5);

	/** The same after a denial, which each node records in its audit trail. */
	static final Duration DENIED_RETRY_DELAY = Duration.ofMinutes(1);

	/** After this time, the remaining contracts are left for the next refresh. */
	private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

	private static final int MAX_ATTEMPTS = 3;

	private final Source source;

	private final LongSupplier clock;

	private final Map<Key, Entry> entries = new HashMap<>();

	/**
	 * Create an empty cache.
	 * @param source requests descriptions
	 */
	public ClusterCatalog(Source source) {
		this(source, System::nanoTime);
	}

	ClusterCatalog(Source source, LongSupplier clock) {
		this.source = source;
		this.clock = clock;
	}

	/**
	 * Describe the contracts that the nodes serve.
	 * @param nodes the members, as in the {@code cluster} view
	 * @return an object with the {@code contracts} as in {@code rpcnet.Catalog}, and the
	 * {@code missing} ones, each with a {@code message}
	 */
	public synchronized Json describe(List<Json> nodes) {
		Map<Key, List<Json>> servers = servers(nodes);
		this.entries.keySet().retainAll(servers.keySet());
		Refresh refresh = new Refresh();
		List<Json> contracts = new ArrayList<>();
		List<Json> missing = new ArrayList<>();
		servers.forEach((key, candidates) -> {
			Entry entry = refresh.entry(key, candidates);
			if (entry.contract().isNull()) {
				missing.add(Json.EMPTY.with("name", key.name())
					.with("version", key.version())
					.with("message", entry.failure()));
			}
			else {
				contracts.add(entry.contract());
			}
		});
		return Json.EMPTY.with("contracts", Json.of(contracts)).with("missing", Json.of(missing));
	}

	private static Map<Key, List<Json>> servers(List<Json> nodes) {
		Map<Key, List<Json>> servers = new TreeMap<>(Comparator.comparing(Key::name).thenComparing(Key::version));
		for (Json node : nodes) {
			if (node.has("rpcAddress") && !node.text("role").equals("client")) {
				for (Json contract : node.items("contracts")) {
					servers.computeIfAbsent(Key.of(contract), (key) -> new ArrayList<>()).add(node);
				}
			}
		}
		return servers;
	}

	private static String id(Json node) {
		return node.text(node.at("id").isNull() ? "label" : "id");
	}

	/**
	 * Requests the description of a contract.
	 */
	@FunctionalInterface
	public interface Source {

		/**
		 * Request a contract.
		 * @param node a member that serves the contract
		 * @param contract the name of the contract
		 * @return the response of {@code rpcnet.Catalog.contract}, or an object with the
		 * {@code status} and {@code message} of the failure
		 */
		Json request(Json node, String contract);

	}

	private record Key(String name, long version) {

		static Key of(Json contract) {
			return new Key(contract.text("name"), contract.number("version"));
		}

	}

	/**
	 * The result of a request.
	 *
	 * @param node the id of the node that sent the description
	 * @param contract the description, or JSON null after a failure
	 * @param failure why there is no description
	 * @param retryAt when a failed request may be retried, in nanoseconds
	 */
	private record Entry(String node, Json contract, String failure, long retryAt) {

	}

	/**
	 * One pass over all contracts, which waits for each unreachable node only once.
	 */
	private final class Refresh {

		private final long start = now();

		private final Map<String, Json> unreachable = new HashMap<>();

		Entry entry(Key key, List<Json> candidates) {
			Entry cached = ClusterCatalog.this.entries.get(key);
			if (cached != null && isValid(cached, candidates)) {
				return cached;
			}
			if (now() - this.start > TIME_LIMIT.toNanos()) {
				return failed("The description has not been loaded yet.", Duration.ZERO);
			}
			Entry entry = request(key, candidates);
			ClusterCatalog.this.entries.put(key, entry);
			return entry;
		}

		private boolean isValid(Entry cached, List<Json> candidates) {
			if (cached.contract().isNull()) {
				return now() - cached.retryAt() < 0;
			}
			return candidates.stream().anyMatch((node) -> id(node).equals(cached.node()));
		}

		private Entry request(Key key, List<Json> candidates) {
			String failure = "";
			boolean denied = false;
			Comparator<Json> upFirst = Comparator.comparing((node) -> !node.text("state").equals("UP"));
			for (Json node : candidates.stream().sorted(upFirst).limit(MAX_ATTEMPTS).toList()) {
				Json response = request(node, key.name());
				for (Json contract : response.items("contracts")) {
					if (Key.of(contract).equals(key)) {
						return new Entry(id(node), contract, "", now());
					}
				}
				denied = CallFailedException.isRefusal(response.text("status"));
				failure = "%s: %s".formatted(node.text("label"), response.at("message").isNull()
						? "The node does not describe this contract." : response.text("message"));
			}
			return failed(failure, denied ? DENIED_RETRY_DELAY : RETRY_DELAY);
		}

		private Json request(Json node, String contract) {
			Json known = this.unreachable.get(id(node));
			Json response = (known != null) ? known : ClusterCatalog.this.source.request(node, contract);
			if (Set.of("UNAVAILABLE", "DEADLINE_EXCEEDED").contains(response.text("status"))) {
				this.unreachable.put(id(node), response);
			}
			return response;
		}

		private Entry failed(String message, Duration delay) {
			return new Entry("", Json.NULL, message, now() + delay.toNanos());
		}

		private long now() {
			return ClusterCatalog.this.clock.getAsLong();
		}

	}

}
