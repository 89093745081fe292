package io.rpcnet.internal.cluster;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import io.rpcnet.internal.net.HostAndPort;

/**
 * Chooses the addresses at which this node looks for its cluster, both while it joins and
 * after it has left.
 *
 * @param settings contains the seeds, the neighbours and the member snapshot
 * @param lost the members that have disappeared since the start
 */
record ContactPoints(MembershipSettings settings, EarlierMembers lost) {

	/** How many members of the snapshot, and how many lost ones, are tried at a time. */
	private static final int MAX_EARLIER = 10;

	/** Announce this node to its neighbours, and return the {@link #seeds()}. */
	List<HostAndPort> announce(InetSocketAddress bound) {
		Neighbours neighbours = this.settings.neighbours();
		List<HostAndPort> met = (neighbours != null) ? neighbours.meet(bound) : List.of();
		return this.settings.seeds().isEmpty() ? met : this.settings.seeds();
	}

	/** Return the configured seeds, or else the current neighbours. May block. */
	List<HostAndPort> seeds() {
		Neighbours neighbours = this.settings.neighbours();
		return (neighbours != null && this.settings.seeds().isEmpty()) ? neighbours.find() : this.settings.seeds();
	}

	/** Return a random sample of the addresses at which members were seen earlier. */
	List<HostAndPort> someEarlier() {
		return Stream.of(this.settings.earlier(), this.lost)
			.flatMap((earlier) -> shuffled(earlier.addresses()).stream().limit(MAX_EARLIER))
			.toList();
	}

	static <T> List<T> shuffled(Collection<T> elements) {
		List<T> shuffled = new ArrayList<>(elements);
		Collections.shuffle(shuffled);
		return shuffled;
	}

}
