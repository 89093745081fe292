package io.rpcnet.internal.balancer.strategy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.node.NodeConnection;

/**
 * The nodes that a contract's calls may go to, as membership had them at one time. The
 * groups for choosing are built by the first call that needs them, so that many changes
 * in a row cost little. Thread-safe.
 */
public final class Candidates {

	/** Limited, as callers may choose other tags for each call. */
	private static final int MAX_CACHED_TAGS = 64;

	private final List<NodeConnection> all;

	private final Balancing balancing;

	private final NodeIdentities identities;

	private volatile @Nullable RankedNodes any;

	private volatile @Nullable Map<String, Candidates> byIdentity;

	private final Map<Map<String, String>, RankedNodes> tagged = new ConcurrentHashMap<>();

	/** By the tags that calls ask for. They outlive a change of membership. */
	private final Map<Map<String, String>, Overflow> overflows;

	/** Kept, because each call of a method that some nodes lack rejects the same ones. */
	private volatile @Nullable Others others;

	public Candidates(List<NodeConnection> all, Balancing balancing, NodeIdentities identities) {
		this(List.copyOf(all), balancing, identities, new ConcurrentHashMap<>());
	}

	private Candidates(List<NodeConnection> all, Balancing balancing, NodeIdentities identities,
			Map<Map<String, String>, Overflow> overflows) {
		this.all = all;
		this.balancing = balancing;
		this.overflows = overflows;
		this.identities = identities;
	}

	/** Return other candidates, which calls go to as before. */
	public Candidates replaceBy(List<NodeConnection> others) {
		return new Candidates(List.copyOf(others), this.balancing, this.identities, this.overflows);
	}

	public List<NodeConnection> all() {
		return this.all;
	}

	public List<Node> nodes() {
		return this.all.stream().map(NodeConnection::primary).toList();
	}

	/**
	 * Choose a node that has not rejected the call.
	 * @param tags the tags that it must have
	 * @param rejecting the ids of the nodes that have rejected the call
	 * @param affinity the key whose node is preferred, or null for any node
	 * @return its connection, or null when no such node is connected
	 */
	public @Nullable NodeConnection pick(Map<String, String> tags, Set<String> rejecting, @Nullable String affinity) {
		if (!tags.isEmpty() && tags.containsKey(NodeIdentities.TAG)) {
			return named(tags).pick(NodeIdentities.others(tags), rejecting, affinity);
		}
		if (rejecting.isEmpty()) {
			return with(tags).pick(affinity);
		}
		return without(rejecting).pick(tags, Set.of(), affinity);
	}

	/** Return the nodes with the identity that a call requires, or all nodes. */
	private Candidates named(Map<String, String> tags) {
		String identity = tags.get(NodeIdentities.TAG);
		if (identity == null) {
			return this;
		}
		Map<String, Candidates> known = this.byIdentity;
		if (known == null) {
			known = indexIdentities();
			this.byIdentity = known;
		}
		Candidates found = known.get(identity);
		return (found != null) ? found : new Candidates(List.of(), this.balancing, this.identities);
	}

	private Map<String, Candidates> indexIdentities() {
		Map<String, List<NodeConnection>> nodes = new HashMap<>();
		this.all.forEach((candidate) -> this.identities.of(candidate.node())
			.forEach((identity) -> nodes.computeIfAbsent(identity, (key) -> new ArrayList<>()).add(candidate)));
		Map<String, Candidates> index = new HashMap<>();
		nodes.forEach((identity, named) -> index.put(identity, new Candidates(named, this.balancing, this.identities)));
		return index;
	}

	private Candidates without(Set<String> rejecting) {
		Others known = this.others;
		if (known == null || known.rejecting() != rejecting) {
			known = new Others(rejecting, replaceBy(
					this.all.stream().filter((candidate) -> !rejecting.contains(candidate.node().id())).toList()));
			this.others = known;
		}
		return known.candidates();
	}

	/**
	 * Choose a node that is certainly responsive.
	 * @param tags the tags that it must have
	 * @param avoided the ids of the nodes that must not be chosen
	 * @return its connection, or null when no such node is connected
	 */
	public @Nullable NodeConnection pickResponsive(Map<String, String> tags, Set<String> avoided) {
		return replaceBy(tagged(tags).filter((candidate) -> !candidate.isDoubtful()).toList())
			.pick(NodeIdentities.others(tags), avoided, null);
	}

	/** Return the connection to a certain node, or null when it is not connected. */
	public @Nullable NodeConnection find(String id) {
		return withId(id).filter(NodeConnection::isUsable).findFirst().orElse(null);
	}

	/**
	 * Return the first connection to a certain node, if it is still being opened.
	 */
	public List<Mono<Void>> firstResponses(String id) {
		return withId(id).map(NodeConnection::firstResponse).filter(Objects::nonNull).toList();
	}

	private Stream<NodeConnection> withId(String id) {
		return this.all.stream()
			.filter((candidate) -> candidate.primary().id().equals(id) || candidate.node().id().equals(id));
	}

	/**
	 * Return the first connections that are still being opened. Each completes when the
	 * node has responded.
	 * @param tags the tags that the nodes must have
	 * @param rejecting the ids of the nodes that have rejected the call
	 */
	public List<Mono<Void>> firstResponses(Map<String, String> tags, Set<String> rejecting) {
		return tagged(tags).filter((candidate) -> !rejecting.contains(candidate.node().id()))
			.map(NodeConnection::firstResponse)
			.filter(Objects::nonNull)
			.toList();
	}

	/**
	 * Return why a node with the given tags is not connected, or null when nothing is
	 * known.
	 */
	public @Nullable String obstacle(Map<String, String> tags) {
		return obstacle(tagged(tags).toList());
	}

	/** Return why a certain node is not connected, or null when nothing is known. */
	public @Nullable String obstacle(String id) {
		return obstacle(withId(id).toList());
	}

	private static @Nullable String obstacle(List<NodeConnection> nodes) {
		return Stream.concat(nodes.stream().map(NodeConnection::obstacle), nodes.stream().map(Candidates::opening))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	private static @Nullable String opening(NodeConnection candidate) {
		return (candidate.firstResponse() != null)
				? "The connection to %s is still being opened.".formatted(candidate.node().label()) : null;
	}

	/** Return the nodes that have the tags of a call, connected or not. */
	public Stream<NodeConnection> tagged(Map<String, String> tags) {
		Map<String, String> others = NodeIdentities.others(tags);
		return named(tags).all.stream().filter((candidate) -> candidate.node().hasTags(others));
	}

	private RankedNodes with(Map<String, String> tags) {
		if (tags.isEmpty()) {
			return any();
		}
		RankedNodes known = this.tagged.get(tags);
		if (known != null) {
			return known;
		}
		RankedNodes found = ranked(tags);
		if (this.tagged.size() < MAX_CACHED_TAGS) {
			this.tagged.put(Map.copyOf(tags), found);
		}
		return found;
	}

	private RankedNodes any() {
		RankedNodes known = this.any;
		if (known == null) {
			known = ranked(Map.of());
			this.any = known;
		}
		return known;
	}

	private RankedNodes ranked(Map<String, String> tags) {
		Overflow known = this.overflows.get(tags);
		Overflow overflow = (known != null) ? known : new Overflow();
		if (known == null && this.overflows.size() <= MAX_CACHED_TAGS) {
			this.overflows.put(Map.copyOf(tags), overflow);
		}
		return new RankedNodes(tagged(tags).toList(), (equal) -> new ZonedNodes(equal, this.balancing, overflow));
	}

	/**
	 * The nodes that are left for some calls.
	 *
	 * @param rejecting the ids of the others
	 */
	private record Others(Set<String> rejecting, Candidates candidates) {

	}

}
