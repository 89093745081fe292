package io.rpcnet.internal.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Function;

import org.springframework.boot.diagnostics.FailureAnalyzedException;

import io.rpcnet.internal.gossip.GossipNetwork;
import io.rpcnet.internal.gossip.KnownMembers;
import io.rpcnet.internal.net.AdvertisedAddress;
import io.rpcnet.internal.net.HostAndPort;

/**
 * The bound gossip listener.
 *
 * @param transport the transport, which has the advertised address
 * @param knownMembers receives the membership records that arrive
 * @param bound the bound address
 */
record GossipListener(GossipNetwork transport, KnownMembers knownMembers, InetSocketAddress bound) {

	/**
	 * Bind the listener, to any port if the settings allow it and theirs is in use.
	 * @param network creates the transport, which passes received records to its argument
	 * @throws FailureAnalyzedException if the address cannot be bound
	 */
	static GossipListener bind(MembershipSettings settings, Function<KnownMembers, GossipNetwork> network) {
		KnownMembers knownMembers = new KnownMembers();
		GossipNetwork transport = network.apply(knownMembers);
		try {
			InetSocketAddress bound = listen(transport, settings, settings.address(), settings.anyPortInstead());
			AdvertisedAddress.warnIfUnreachable(bound.getAddress(), transport.address(), "rpcnet.cluster");
			return new GossipListener(transport, knownMembers, bound);
		}
		catch (IOException ex) {
			throw new FailureAnalyzedException(
					"The gossip listener cannot listen on %s: %s".formatted(HostAndPort.of(settings.address()),
							reason(ex)),
					"If the port is in use, stop the process that uses it, or set 'rpcnet.cluster.port' to another port, or "
							+ "to 0 for any free port. Each member on this machine needs a separate gossip port, even an "
							+ "application that only makes calls. If the port is free, check that "
							+ "'rpcnet.cluster.address' is an address of this machine.",
					ex);
		}
	}

	/**
	 * Bind a transport and set its advertised address, or close it.
	 * @return the bound address
	 */
	static InetSocketAddress listen(GossipNetwork transport, MembershipSettings settings, InetSocketAddress wanted,
			boolean anyPortInstead) throws IOException {
		try {
			InetSocketAddress bound = bindWantedOrAny(transport, wanted, anyPortInstead);
			transport.advertise(AdvertisedAddress.of(bound, settings.advertisedAddress(), settings.advertisedPort()));
			return bound;
		}
		catch (IOException ex) {
			transport.close();
			throw ex;
		}
	}

	private static InetSocketAddress bindWantedOrAny(GossipNetwork transport, InetSocketAddress wanted,
			boolean anyPortInstead) throws IOException {
		try {
			return transport.bind(wanted);
		}
		catch (IOException ex) {
			if (anyPortInstead) {
				return transport.bind(new InetSocketAddress(wanted.getAddress(), 0));
			}
			throw ex;
		}
	}

	static String reason(Throwable ex) {
		Throwable root = (ex.getCause() != null) ? ex.getCause() : ex;
		return String.valueOf(root.getMessage());
	}

}
