package io.rpcnet.internal.net;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.regex.Pattern;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.log.StartupWarning;

/**
 * The address that other nodes connect to, never a wildcard. In this order: the
 * configured address, the bound address if it is specific, a routable IPv4 address of
 * this machine, an IPv6 address, loopback.
 */
public final class AdvertisedAddress {

	private static final Logger logger = LoggerFactory.getLogger(AdvertisedAddress.class);

	private static final Pattern HOST = Pattern
		.compile("[A-Za-z0-9._-]+|\\[?[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*(%[A-Za-z0-9._-]+)?]?");

	private AdvertisedAddress() {
	}

	/**
	 * Return whether a string is a host without a port.
	 * @param text the text
	 * @return whether it is a name or an IP address, in brackets or not
	 */
	public static boolean isHost(String text) {
		return HOST.matcher(text).matches();
	}

	/**
	 * Return the address to advertise for a bound socket.
	 * @param bound the address that the socket is bound to
	 * @param host the configured host, or null
	 * @param port the configured port, or null for the bound one
	 * @return {@code host:port}, with an IPv6 host in brackets
	 */
	public static String of(InetSocketAddress bound, @Nullable String host, @Nullable Integer port) {
		return format((host != null) ? host : host(bound.getAddress()), (port != null) ? port : bound.getPort());
	}

	/**
	 * Warn if the advertised address would lead other nodes back to themselves.
	 * @param network an address of the network that the nodes share: of this node, or of
	 * a seed. If it is loopback, all nodes are on this machine, and may advertise
	 * loopback
	 * @param advertised the advertised address, as {@code host:port}
	 * @param prefix the prefix of the properties, like {@code rpcnet.server}
	 */
	public static void warnIfUnreachable(InetAddress network, String advertised, String prefix) {
		boolean local = network.isLoopbackAddress() || network.isAnyLocalAddress();
		InetAddress told = ofThisMachine(advertised);
		if (told != null && (!local || told.isAnyLocalAddress())) {
			StartupWarning.UNREACHABLE_ADDRESS.report(logger,
					"This node advertises {}, a loopback or wildcard address that other nodes "
							+ "cannot use to reach it. Set '{}.advertised-address' to a host name or IP "
							+ "address at which other nodes can reach this node",
					advertised, prefix);
		}
	}

	private static @Nullable InetAddress ofThisMachine(String advertised) {
		HostAndPort target = HostAndPort.parse(advertised);
		if (target == null) {
			return null;
		}
		if ("localhost".equalsIgnoreCase(target.host())) {
			return InetAddress.getLoopbackAddress();
		}
		InetAddress address = NetUtil.createInetAddressFromIpAddressString(target.host());
		return (address != null && (address.isLoopbackAddress() || address.isAnyLocalAddress())) ? address : null;
	}

	private static String host(InetAddress bound) {
		return (bound.isAnyLocalAddress() ? routable() : bound).getHostAddress();
	}

	private static InetAddress routable() {
		try {
			return NetworkInterface.networkInterfaces()
				.filter(AdvertisedAddress::isUsable)
				.flatMap(NetworkInterface::inetAddresses)
				.filter((address) -> !address.isLinkLocalAddress() && !address.isMulticastAddress())
				.min(Comparator.comparing((address) -> address instanceof Inet6Address))
				.orElseGet(InetAddress::getLoopbackAddress);
		}
		catch (SocketException ex) {
			// The interfaces cannot be listed, so only this machine could connect anyway
			return InetAddress.getLoopbackAddress();
		}
	}

	private static boolean isUsable(NetworkInterface candidate) {
		try {
			return candidate.isUp() && !candidate.isLoopback() && !candidate.isPointToPoint();
		}
		catch (SocketException ex) {
			// The interface disappeared meanwhile
			return false;
		}
	}

	private static String format(String host, int port) {
		int zone = host.indexOf('%');
		String plain = (zone < 0) ? host : host.substring(0, zone);
		// A configured host may already have brackets
		return plain.startsWith("[") ? plain + ":" + port : new HostAndPort(plain, port).toString();
	}

}
