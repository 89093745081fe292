package io.rpcnet.internal.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.netty.util.NetUtil;

import io.rpcnet.internal.thread.RpcThreads;

/**
 * Resolves host names on its own threads, because the JDK's lookup would block the event
 * loops. The JVM caches the addresses, by default for 30 seconds, so a host that has
 * moved is found only after that time. A name that the JVM reports as unknown is looked
 * up again without a cache.
 */
public final class AddressResolver implements AutoCloseable {

	private static final int THREADS = 2;

	private static final int QUEUE = 256;

	private static final Duration IDLE = Duration.ofSeconds(10);

	private final ThreadPoolExecutor executor;

	private final UncachedNameResolver uncached;

	/**
	 * Create a resolver. Its threads start with the first name.
	 * @param uncached finds names that have just appeared
	 */
	public AddressResolver(UncachedNameResolver uncached) {
		this.uncached = uncached;
		this.executor = new ThreadPoolExecutor(THREADS, THREADS, IDLE.toSeconds(), TimeUnit.SECONDS,
				new LinkedBlockingQueue<>(QUEUE), RpcThreads.SHARED.numbered("rpcnet-gossip-dns-"));
		this.executor.allowCoreThreadTimeOut(true);
	}

	/**
	 * Resolve all addresses of a host.
	 * @param target the host and port
	 * @return the addresses, at least one, or the failure
	 */
	public CompletableFuture<List<InetSocketAddress>> resolve(HostAndPort target) {
		if (NetUtil.isValidIpV4Address(target.host()) || NetUtil.isValidIpV6Address(target.host())) {
			return CompletableFuture.completedFuture(lookUp(target));
		}
		try {
			return CompletableFuture.supplyAsync(() -> lookUp(target), this.executor);
		}
		catch (RejectedExecutionException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private List<InetSocketAddress> lookUp(HostAndPort target) {
		return find(target.host()).stream().map((address) -> new InetSocketAddress(address, target.port())).toList();
	}

	private List<InetAddress> find(String host) {
		try {
			return List.of(InetAddress.getAllByName(host));
		}
		catch (UnknownHostException ex) {
			try {
				return this.uncached.find(host);
			}
			catch (UnknownHostException again) {
				throw new IllegalArgumentException("Host '%s' is unknown: %s".formatted(host, again.getMessage()), ex);
			}
		}
	}

	@Override
	public void close() {
		this.executor.shutdownNow();
	}

}
