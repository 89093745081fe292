package io.rpcnet.internal.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.resolver.HostsFileEntriesProvider;
import io.netty.resolver.dns.DnsErrorCauseException;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.DnsQueryLifecycleObserver;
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
			ServerErrors errors = new ServerErrors();
			try {
				return ask(host, left.next(), left.hasNext(), errors);
			}
			catch (UnknownHostException ex) {
				failure = (failure != null) ? new UnknownHostException(failure.getMessage() + "; " + ex.getMessage())
						: ex;
				// The next server may be a public one, which must not see internal names
				if (isNxdomain(ex) && !errors.occurred && this.servers.areEquivalent()) {
					break;
				}
			}
		}
		if (failure != null) {
			throw failure;
		}
		// The operating system may have other sources than name servers
		return List.of(InetAddress.getAllByName(host));
	}

	private static boolean isNxdomain(UnknownHostException failure) {
		return failure.getCause() instanceof DnsErrorCauseException error
				&& error.getCode().equals(DnsResponseCode.NXDOMAIN);
	}

	private List<InetAddress> ask(String host, InetSocketAddress server, boolean hasAlternative, ServerErrors errors)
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
			.dnsQueryLifecycleObserverFactory((question) -> errors)
			.resolveCache(NoopDnsCache.INSTANCE)
			.cnameCache(NoopDnsCnameCache.INSTANCE)
			.build()) {
			Future<List<InetAddress>> response = resolver.resolveAll(host);
			if (!response.awaitUninterruptibly(LONGEST_LOOKUP.toMillis())) {
				throw new UnknownHostException("The lookup timed out");
			}
			if (!response.isSuccess()) {
				Throwable cause = NestedExceptionUtils.getMostSpecificCause(response.cause());
				UnknownHostException failure = new UnknownHostException(cause.getMessage());
				failure.initCause(cause);
				throw failure;
			}
			return response.getNow();
		}
	}

	/**
	 * Notices responses such as SERVFAIL and REFUSED. A lookup has a query for each
	 * search domain and address type, but Netty reports only how the last one has failed.
	 */
	private static final class ServerErrors implements DnsQueryLifecycleObserver {

		private volatile boolean occurred;

		@Override
		public DnsQueryLifecycleObserver queryNoAnswer(DnsResponseCode code) {
			this.occurred |= !code.equals(DnsResponseCode.NXDOMAIN);
			return this;
		}

		@Override
		public DnsQueryLifecycleObserver queryRedirected(List<InetSocketAddress> servers) {
			return this;
		}

		@Override
		public DnsQueryLifecycleObserver queryCNAMEd(DnsQuestion question) {
			return this;
		}

		@Override
		public void queryWritten(InetSocketAddress server, ChannelFuture future) {
		}

		@Override
		public void queryCancelled(int remaining) {
		}

		@Override
		public void queryFailed(Throwable cause) {
		}

		@Override
		public void querySucceed() {
		}

	}

}
