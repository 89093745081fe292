package io.rpcnet.internal.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

import io.netty.channel.EventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.resolver.HostsFileEntriesProvider;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.NoopDnsCache;
import io.netty.resolver.dns.NoopDnsCnameCache;
import io.netty.resolver.dns.SingletonDnsServerAddressStreamProvider;
import io.netty.util.concurrent.Future;
import org.springframework.core.NestedExceptionUtils;

/**
 * Resolves names without the JVM's cache, which keeps addresses for 30 seconds and an
 * unknown name for ten. Nodes often come and go within that time.
 *
 * @param eventLoop receives the responses of the name servers
 * @param servers the name servers to ask
 */
public record UncachedNameResolver(EventLoop eventLoop, NameServers servers) {

	/** How long a query may take before the next server is asked. */
	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	/** Bounds the wait for an event loop that is shut down during the lookup. */
	private static final Duration LONGEST_LOOKUP = Duration.ofSeconds(30);

	/**
	 * Resolve all addresses of a host, from the hosts file or a name server. Blocks.
	 * @return the addresses, at least one
	 * @throws UnknownHostException with the reason as its message
	 */
	public List<InetAddress> find(String host) throws UnknownHostException {
		HostsFileEntriesProvider file = HostsFileEntriesProvider.parser().parseSilently();
		String name = host.toLowerCase(Locale.ROOT);
		List<InetAddress> own = file.ipv4Entries().getOrDefault(name, file.ipv6Entries().getOrDefault(name, List.of()));
		return own.isEmpty() ? ask(host) : own;
	}

	private List<InetAddress> ask(String host) throws UnknownHostException {
		UnknownHostException failure = null;
		// One server at a time: Netty skips the remaining search domains after a timeout
		// of any server
		for (Iterator<InetSocketAddress> left = this.servers.of(host).iterator(); left.hasNext();) {
			try {
				return ask(host, left.next(), left.hasNext());
			}
			catch (UnknownHostException ex) {
				failure = (failure != null) ? new UnknownHostException(failure.getMessage() + "; " + ex.getMessage())
						: ex;
			}
		}
		if (failure != null) {
			throw failure;
		}
		// The operating system may have other sources than name servers
		return List.of(InetAddress.getAllByName(host));
	}

	private List<InetAddress> ask(String host, InetSocketAddress server, boolean hasAlternative)
			throws UnknownHostException {
		// By default, the timeout is that of resolv.conf
		DnsNameResolverBuilder builder = new DnsNameResolverBuilder(this.eventLoop);
		if (hasAlternative) {
			builder.queryTimeoutMillis(TIMEOUT.toMillis());
		}
		try (DnsNameResolver resolver = builder
			.datagramChannelType(Epoll.isAvailable() ? EpollDatagramChannel.class : NioDatagramChannel.class)
			// A truncated response is requested again over TCP
			.socketChannelType(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
			.nameServerProvider(new SingletonDnsServerAddressStreamProvider(server))
			.resolveCache(NoopDnsCache.INSTANCE)
			.cnameCache(NoopDnsCnameCache.INSTANCE)
			.build()) {
			Future<List<InetAddress>> response = resolver.resolveAll(host);
			if (!response.awaitUninterruptibly(LONGEST_LOOKUP.toMillis())) {
				throw new UnknownHostException("The lookup timed out");
			}
			if (!response.isSuccess()) {
				throw new UnknownHostException(
						NestedExceptionUtils.getMostSpecificCause(response.cause()).getMessage());
			}
			return response.getNow();
		}
	}

}
