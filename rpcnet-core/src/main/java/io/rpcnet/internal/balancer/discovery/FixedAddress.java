package io.rpcnet.internal.balancer.discovery;

import java.util.List;
import java.util.Map;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.net.HostAndPort;

/**
 * The address of a server that exports a contract outside the cluster.
 *
 * @param address the address, as host:port, or as dns:host:port for all addresses of a
 * name
 * @param dataMimeType the payload format that a connection to it announces
 * @param verifiedHost the host that the server's certificate must match, or null for any.
 * Contracts share a connection only if they agree on it
 */
public record FixedAddress(String address, String dataMimeType, @Nullable String verifiedHost) {

	/**
	 * Return an address as it is configured.
	 * @param verifyHost whether the certificate must match the host. The servers of a
	 * {@code dns:} address always must, because other applications reuse their addresses
	 */
	public static FixedAddress of(String address, String dataMimeType, boolean verifyHost) {
		HostAndPort server = (verifyHost && dnsName(address) == null) ? HostAndPort.parse(address) : null;
		return new FixedAddress(address, dataMimeType, (server != null) ? server.host() : null);
	}

	/** Return the name and port of a dns: address, or null for any other text. */
	public static @Nullable HostAndPort dnsName(String address) {
		// gRPC's form has three slashes. "dns:7000" has no name: it is a host and a port
		String text = address.trim();
		return text.startsWith("dns:") ? HostAndPort.parse(text.replaceFirst("dns:(///)?", "")) : null;
	}

	/** Return whether the address has a host name instead of an IP address. */
	public boolean needsLookup() {
		HostAndPort server = HostAndPort.parse(this.address);
		return dnsName(this.address) != null
				|| (server != null && NetUtil.createByteArrayFromIpAddressString(server.host()) == null);
	}

	/** Return the server as a node that is always up. Only its address is known. */
	public Node toNode() {
		return new Node(this.address, this.address, NodeRole.WORKER, NodeState.UP, null, null, this.address, "",
				List.of(), 100, null, Map.of());
	}

}
