package io.rpcnet.internal.gossip;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;

import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MembershipProtocolImpl;
import io.scalecube.cluster.metadata.MetadataStoreImpl;
import io.scalecube.cluster.transport.api.Message;
import reactor.core.publisher.Mono;

/**
 * Queries members without joining their cluster. The messages are those of the engine, so
 * members of every version respond. No query has a time limit.
 *
 * @param transport a bound transport without an engine
 * @param namespace the namespace of the cluster
 */
public record MemberQueries(GossipNetwork transport, String namespace) {

	/**
	 * Request the member list from a node.
	 * @return the list; empty if it has no member of this namespace
	 */
	public Mono<MemberList> members(String address) {
		return request(address, () -> GossipCodec.emptySync(this.transport.address()), MembershipProtocolImpl.SYNC_ACK)
			.map(MembershipRecords::of)
			.map((records) -> new MemberList(ofCluster(records.members()), records.leaving()))
			.filter((list) -> !list.members().isEmpty());
	}

	private List<Member> ofCluster(List<Member> members) {
		return members.stream()
			.filter((member) -> KnownMembers.areRelated(member.namespace(), this.namespace))
			.filter((member) -> !member.address().equals(this.transport.address()))
			.limit(KnownMembers.MAX_NODES)
			.toList();
	}

	/** Request the description of a member from that member. */
	public Mono<ByteBuffer> metadata(Member member) {
		return request(member.address(), () -> GossipCodec.metadataRequest(this.transport.address(), member),
				MetadataStoreImpl.GET_METADATA_RESP)
			.flatMap((response) -> Mono
				.fromCallable(() -> ByteBuffer.wrap(GossipCodec.content(response).readAllBytes())));
	}

	private Mono<Message> request(String address, Callable<Message> message, String responseQualifier) {
		return Mono.fromCallable(message)
			.map((request) -> Message.with(request).correlationId(UUID.randomUUID().toString()).build())
			.flatMap((request) -> this.transport.requestResponse(address, request))
			.filter((response) -> responseQualifier.equals(response.qualifier()));
	}

	/**
	 * The members that a node has listed.
	 *
	 * @param members all members
	 * @param leaving those that have announced their leave
	 */
	public record MemberList(List<Member> members, Set<Member> leaving) {
	}

}
