package io.rpcnet.internal.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

import io.scalecube.cluster.Member;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.cluster.metadata.NodeCodec;
import io.rpcnet.internal.gossip.MemberQueries;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * One update of the view of a node that has left its cluster. It requests the member list
 * from a member or a seed, and then the descriptions of the members for which list and
 * view differ.
 *
 * @param queries sends the requests
 * @param seeds the seeds, in case all known members have been replaced
 * @param earlier earlier addresses of members, in case the seeds have been replaced
 * @param view the view to update
 */
record MemberLookup(MemberQueries queries, List<HostAndPort> seeds, List<HostAndPort> earlier, ClusterView view) {

	/** The time limit of each of the two steps. */
	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	/** How long one address may take to respond before the next one is also asked. */
	private static final Duration HEAD_START = Duration.ofMillis(100);

	/**
	 * Run the lookup.
	 * @return each change of the view; fails if no member list arrives
	 */
	Flux<ClusterEvent> run() {
		Map<String, Node> known = this.view.others();
		// Separately, so that no kind of address waits behind stale ones of another
		return Flux
			.merge(memberLists(shuffled(known.values()).map(Node::gossipAddress)), memberLists(resolve(this.seeds)),
					memberLists(resolve(this.earlier)))
			.next()
			.take(TIMEOUT, RpcScheduler.TIMERS.get())
			.switchIfEmpty(Mono
				.error(() -> new IOException("This node has left the cluster, and no member or seed responds.")))
			.flatMapMany((listed) -> update(known, listed));
	}

	private Flux<String> resolve(List<HostAndPort> names) {
		return shuffled(names)
			.flatMap((name) -> Mono.fromFuture(this.queries.transport().resolve(name), true).onErrorComplete())
			.concatMap(MemberLookup::shuffled)
			.map((address) -> HostAndPort.of(address).toString())
			.filter((address) -> !address.equals(this.queries.transport().address()));
	}

	private static <T> Flux<T> shuffled(Collection<T> elements) {
		return Flux.fromIterable(ContactPoints.shuffled(elements));
	}

	private Flux<MemberQueries.MemberList> memberLists(Flux<String> addresses) {
		return addresses
			.index((index, address) -> Mono.delay(HEAD_START.multipliedBy(index), RpcScheduler.TIMERS.get())
				.thenReturn(address))
			.flatMap((due) -> due.flatMap(this.queries::members).onErrorComplete());
	}

	private Flux<ClusterEvent> update(Map<String, Node> known, MemberQueries.MemberList listed) {
		Map<String, Node> unlisted = new HashMap<>(known);
		List<Flux<ClusterEvent>> updates = new ArrayList<>();
		for (Member member : listed.members()) {
			Node node = unlisted.remove(member.id());
			if (listed.leaving().contains(member)) {
				updates.add(Flux.fromIterable(this.view.left(member.id())));
			}
			else if (node == null || node.state() != NodeState.UP) {
				updates.add(describe(member, List::of));
			}
		}
		// The list may come from a seed that has just restarted, and so proves no removal
		unlisted.forEach(
				(id, node) -> updates.add(describe(new Member(id, null, node.gossipAddress(), this.queries.namespace()),
						() -> this.view.failed(id))));
		return Flux.fromIterable(updates).flatMap(Function.identity());
	}

	private Flux<ClusterEvent> describe(Member member, Supplier<List<ClusterEvent>> ifUnresponsive) {
		return this.queries.metadata(member)
			.onErrorComplete()
			.take(TIMEOUT, RpcScheduler.TIMERS.get())
			.map((metadata) -> this.view.update(member.id(), NodeCodec.decode(member.id(), member.address(), metadata)))
			.switchIfEmpty(Mono.fromSupplier(ifUnresponsive))
			.flatMapIterable(Function.identity());
	}

}
