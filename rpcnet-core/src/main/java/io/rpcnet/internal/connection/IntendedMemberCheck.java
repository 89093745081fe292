package io.rpcnet.internal.connection;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.ConnectionSetupPayload;
import io.rsocket.RSocket;
import io.rsocket.exceptions.RejectedSetupException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.wire.MetadataEntry;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Rejects a connection that is meant for another member. Callers reconnect to a member
 * that has crashed until gossip removes it, and any other node may get its address in
 * that time. They therefore name the member in SETUP.
 *
 * @param acceptor receives all other connections
 * @param membership returns the membership of this node, or null if it has none
 */
public record IntendedMemberCheck(ConnectionAcceptor acceptor,
		Supplier<@Nullable ClusterMembership> membership) implements ConnectionAcceptor {

	private static final String MIME_TYPE = "message/x.rpcnet.intended-member.v0";

	/** Encode the entry of SETUP with the id of a member, or nothing for null. */
	static ByteBuf encode(@Nullable String id) {
		if (id == null) {
			return Unpooled.EMPTY_BUFFER;
		}
		byte[] text = id.getBytes(StandardCharsets.UTF_8);
		return MetadataEntry.writeHeader(Unpooled.buffer(), MIME_TYPE, text.length).writeBytes(text);
	}

	/** Return the id in the metadata of SETUP, or null if any node may respond. */
	static @Nullable String decode(ByteBuf setup) {
		ByteBuf id = MetadataEntry.find(setup, MIME_TYPE);
		return (id != null) ? id.toString(StandardCharsets.UTF_8) : null;
	}

	@Override
	public Mono<RSocket> accept(ConnectionSetupPayload setup, RpcPeer peer) {
		String intended = decode(setup.sliceMetadata());
		if (intended == null || serves(intended)) {
			return this.acceptor.accept(setup, peer);
		}
		return Mono.error(new RejectedSetupException(WireErrors.data(new RpcException(RpcStatus.UNAVAILABLE,
				"Another node has the address of this member. If the member is still running, check its "
						+ "'rpcnet.server.advertised-host' and 'rpcnet.server.advertised-port'."),
				null)));
	}

	private boolean serves(String id) {
		ClusterMembership cluster = this.membership.get();
		if (cluster == null) {
			return false;
		}
		Node self = cluster.self();
		return self.id().equals(id) || cluster.nodes()
			.all()
			.stream()
			.anyMatch((other) -> other.id().equals(id) && sharesLoadBalancer(self, other));
	}

	// A node that has taken a member's address has usually taken that for gossip as well
	private static boolean sharesLoadBalancer(Node self, Node other) {
		return Objects.equals(self.rpcAddress(), other.rpcAddress())
				&& !self.gossipAddress().equals(other.gossipAddress());
	}

	@Override
	public void oneWayDropped(RpcPeer peer, RpcException reason) {
		this.acceptor.oneWayDropped(peer, reason);
	}

}
