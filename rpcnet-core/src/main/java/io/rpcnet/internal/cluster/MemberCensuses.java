package io.rpcnet.internal.cluster;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MembershipEvent;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cluster.metadata.Census;
import io.rpcnet.internal.cluster.metadata.NodeCodec;

/**
 * The {@link Census} that each member has offered. Thread-safe.
 */
final class MemberCensuses {

	// By gossip address
	private final Map<String, Offer> offers = new ConcurrentHashMap<>();

	void changed(MembershipEvent event) {
		Member member = event.member();
		if (event.isRemoved()) {
			// Another process may use the address by now
			this.offers.computeIfPresent(member.address(),
					(address, offer) -> offer.member.equals(member) ? null : offer);
		}
		else if (!event.isLeaving() && event.newMetadata() != null) {
			this.offers.put(member.address(), new Offer(member, NodeCodec.decodeCensus(event.newMetadata())));
		}
	}

	@Nullable Census at(String gossipAddress) {
		Offer offer = this.offers.get(gossipAddress);
		return (offer != null) ? offer.census : null;
	}

	void clear() {
		this.offers.clear();
	}

	private record Offer(Member member, @Nullable Census census) {

	}

}
