package io.rpcnet.internal.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.netty.resolver.dns.DnsServerAddressStream;
import io.netty.resolver.dns.DnsServerAddressStreamProvider;
import io.netty.resolver.dns.DnsServerAddressStreamProviders;
import io.netty.util.NetUtil;

/**
 * Finds the name servers that this machine is configured to use.
 *
 * @param provider returns Netty's view of the configuration
 * @param resolvConf the file that lists the name servers
 */
public record NameServers(Supplier<DnsServerAddressStreamProvider> provider, Path resolvConf) {

	/** The name servers of the operating system. */
	public static final NameServers SYSTEM = new NameServers(DnsServerAddressStreamProviders::platformDefault,
			Path.of("/etc/resolv.conf"));

	/** The public servers that Netty returns if it finds none. */
	private static final Set<List<String>> FALLBACKS = Set.of(List.of("8.8.8.8", "8.8.4.4"),
			List.of("2001:4860:4860::8888", "2001:4860:4860::8844"));

	/**
	 * Return the servers to ask for a name, in order. May read files.
	 * @return the servers; empty if none is configured
	 */
	List<InetSocketAddress> of(String host) {
		DnsServerAddressStream stream = this.provider.get().nameServerAddressStream(host);
		List<InetSocketAddress> servers = Stream.generate(stream::next).limit(stream.size()).toList();
		List<String> addresses = servers.stream()
			.map((server) -> NetUtil.toAddressString(server.getAddress()))
			.toList();
		return (FALLBACKS.contains(addresses) && !isConfigured(addresses.get(0))) ? List.of() : servers;
	}

	/**
	 * Return whether all servers resolve the same names, as the C library assumes for
	 * those in {@code resolv.conf}. Windows has no such file, and lists the servers of
	 * all networks, including a VPN with names of its own.
	 */
	boolean areEquivalent() {
		return Files.exists(this.resolvConf);
	}

	private boolean isConfigured(String address) {
		try {
			return Files.readAllLines(this.resolvConf, StandardCharsets.ISO_8859_1)
				.stream()
				.anyMatch(Pattern.compile("^nameserver\\s+" + Pattern.quote(address) + "\\b").asPredicate());
		}
		catch (IOException ex) {
			// Netty has not found the address there either
			return false;
		}
	}

}
