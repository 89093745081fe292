package io.rpcnet.internal.forward;

import java.util.List;
import java.util.function.Predicate;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.MemberConnector;
import io.rpcnet.internal.balancer.NodeConnector;
import io.rpcnet.internal.balancer.discovery.DirectorNodes;
import io.rpcnet.internal.balancer.discovery.FixedAddress;

/**
 * Opens the right kind of connection to an address: to an attached worker, a fixed
 * address, a director or a member.
 *
 * @param members opens connections that carry the application's token
 * @param verifyHostNames whether certificates must match the configured host names
 * @param directors the directors that calls go to, or null if they go to members
 * @param attached the workers that are attached to this director, or null
 */
public record RoutingConnector(MemberConnector members, boolean verifyHostNames, @Nullable DirectorNodes directors,
		@Nullable AttachedWorkers attached) implements NodeConnector {

	@Override
	public Mono<RSocket> connect(String address, @Nullable String member, @Nullable FixedAddress fixed,
			Predicate<List<String>> trusted) {
		Mono<RSocket> worker = (this.attached != null) ? this.attached.connect(address) : null;
		if (worker != null) {
			return worker;
		}
		if (fixed != null) {
			return this.members.factory()
				.connect(address, fixed.dataMimeType(), fixed.resolvedFrom(), this.verifyHostNames);
		}
		// Members may move to other hosts, so their host names are not verified
		String host = (this.directors != null && this.verifyHostNames) ? this.directors.host(address) : null;
		return this.members.connect(address, member, host, trusted);
	}

}
