package io.rpcnet.internal.balancer;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.Node;

/**
 * The nodes that a contract's calls may go to, as membership had them at one time.
 * Thread-safe.
 */
final class Candidates {

	/** Limited, as callers may choose other tags for each call. */
	private static final int MAX_CACHED_TAGS = 64;

	private final List<NodeConnection> all;

	private final Balancing balancing;

	private final ZonedNodes any;

	private final Map<Map<String, String>, ZonedNodes> tagged = new ConcurrentHashMap<>();

	/** By the tags that calls ask for. They outlive a change of membership. */
	private final Map<Map<String, String>, Overflow> overflows;

	/** Kept, because each call of a method that some nodes lack refuses the same ones. */
	private volatile @Nullable Others others;

	Candidates(List<NodeConnection> all, Balancing balancing) {
		this(all, balancing, new ConcurrentHashMap<>());
	}

	private Candidates(List<NodeConnection> all, Balancing balancing, Map<Map<String, String>, Overflow> overflows) {
		this.all = List.copyOf(all);
		this.balancing = balancing;
		this.overflows = overflows;
		this.any = zoned(Map.of());
	}

	/** Return other candidates, which calls go to as before. */
	Candidates replaceBy(List<NodeConnection> others) {
		return new Candidates(others, this.balancing, this.overflows);
	}

	List<NodeConnection> all() {
		return this.all;
	}

	List<Node> nodes() {
		return this.all.stream().map(NodeConnection::node).toList();
	}

	/**
	 * Choose a node.
	 * @param tags the tags that it must have
	 * @return its connection, or null when no such node is connected
	 */
	@Nullable NodeConnection pick(Map<String, String> tags) {
		return with(tags).pick();
	}

	/**
	 * Choose a node that has not refused the call.
	 * @param tags the tags that it must have
	 * @param refusing the ids of the nodes that have refused the call
	 * @param affinity the key whose node is preferred, or null for any node
	 * @return its connection, or null when no such node is connected
	 */
	@Nullable NodeConnection pick(Map<String, String> tags, Set<String> refusing, @Nullable String affinity) {
		if (refusing.isEmpty()) {
			return (affinity != null) ? with(tags).pick(affinity) : with(tags).pick();
		}
		return without(refusing).pick(tags, Set.of(), affinity);
	}

	private Candidates without(Set<String> refusing) {
		Others known = this.others;
		if (known == null || known.refusing() != refusing) {
			known = new Others(refusing, replaceBy(
					this.all.stream().filter((candidate) -> !refusing.contains(candidate.node().id())).toList()));
			this.others = known;
		}
		return known.candidates();
	}

	/**
	 * Choose a node that is certainly not silent.
	 * @param tags the tags that it must have
	 * @param avoided the ids of the nodes that must not be chosen
	 * @return its connection, or null when no such node is connected
	 */
	@Nullable NodeConnection pickResponsive(Map<String, String> tags, Set<String> avoided) {
		return replaceBy(this.all.stream().filter((candidate) -> !candidate.isDoubtful()).toList()).pick(tags, avoided,
				null);
	}

	/** Return the connection to a certain node, or null when it is not connected. */
	@Nullable NodeConnection find(String id) {
		return withId(id).filter(NodeConnection::isUsable).findFirst().orElse(null);
	}

	/**
	 * Return the first connection to a certain node, if it is still being opened.
	 */
	List<Mono<Void>> firstAnswers(String id) {
		return withId(id).map(NodeConnection::firstAnswer).filter(Objects::nonNull).toList();
	}

	private Stream<NodeConnection> withId(String id) {
		return this.all.stream().filter((candidate) -> candidate.node().id().equals(id));
	}

	/**
	 * Return the first connections that are still being opened. Each completes when the
	 * node has answered.
	 * @param tags the tags that the nodes must have
	 * @param refusing the ids of the nodes that have refused the call
	 */
	List<Mono<Void>> firstAnswers(Map<String, String> tags, Set<String> refusing) {
		return tagged(tags).filter((candidate) -> !refusing.contains(candidate.node().id()))
			.map(NodeConnection::firstAnswer)
			.filter(Objects::nonNull)
			.toList();
	}

	/**
	 * Return why a node with the given tags is not connected, or null when nothing is
	 * known.
	 */
	@Nullable String obstacle(Map<String, String> tags) {
		return Stream.concat(tagged(tags).map(NodeConnection::obstacle), tagged(tags).map(Candidates::opening))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	private static @Nullable String opening(NodeConnection candidate) {
		return (candidate.firstAnswer() != null)
				? "The connection to %s is still being opened.".formatted(candidate.node().label()) : null;
	}

	private Stream<NodeConnection> tagged(Map<String, String> tags) {
		return this.all.stream().filter((candidate) -> candidate.node().hasTags(tags));
	}

	private ZonedNodes with(Map<String, String> tags) {
		if (tags.isEmpty()) {
			return this.any;
		}
		ZonedNodes known = this.tagged.get(tags);
		if (known != null) {
			return known;
		}
		ZonedNodes found = zoned(tags);
		if (this.tagged.size() < MAX_CACHED_TAGS) {
			this.tagged.put(Map.copyOf(tags), found);
		}
		return found;
	}

	private ZonedNodes zoned(Map<String, String> tags) {
		Overflow known = this.overflows.get(tags);
		Overflow overflow = (known != null) ? known : new Overflow();
		if (known == null && this.overflows.size() <= MAX_CACHED_TAGS) {
			this.overflows.put(Map.copyOf(tags), overflow);
		}
		return new ZonedNodes(tagged(tags).toList(), this.balancing, overflow);
	}

	/**
	 * The nodes that are left for some calls.
	 *
	 * @param refusing the ids of the others
	 */
	private record Others(Set<String> refusing, Candidates candidates) {

	}

}
