package io.rpcnet.internal.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.handler.codec.dns.DatagramDnsQuery;
import io.netty.handler.codec.dns.DatagramDnsQueryDecoder;
import io.netty.handler.codec.dns.DatagramDnsResponse;
import io.netty.handler.codec.dns.DatagramDnsResponseEncoder;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DefaultDnsResponse;
import io.netty.handler.codec.dns.DnsQuery;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.handler.codec.dns.TcpDnsQueryDecoder;
import io.netty.handler.codec.dns.TcpDnsResponseEncoder;
import io.netty.resolver.dns.SequentialDnsServerAddressStreamProvider;
import io.netty.util.NetUtil;

/**
 * A DNS server on the loopback address, over UDP and TCP. Truncates large UDP responses.
 */
public final class TestNameServer implements AutoCloseable {

	private static final int MAX_UDP_RECORDS = 10;

	private final EventLoops loops = new EventLoops("name-server", 1);

	private final Map<String, List<String>> records = new ConcurrentHashMap<>();

	private final AtomicInteger lookups = new AtomicInteger();

	private final InetSocketAddress address = listen();

	private volatile List<InetSocketAddress> servers = List.of(this.address);

	private volatile boolean unresponsive;

	private final Queue<DnsResponseCode> errors = new ConcurrentLinkedQueue<>();

	private InetSocketAddress listen() {
		Channel tcp = this.loops.server().childHandler(new ChannelInitializer<>() {

			@Override
			protected void initChannel(Channel channel) {
				channel.pipeline().addLast(new TcpDnsQueryDecoder(), new TcpDnsResponseEncoder(), new Responder());
			}

		}).bind(InetAddress.getLoopbackAddress(), 0).syncUninterruptibly().channel();
		ChannelHandler handlers = new ChannelInitializer<>() {

			@Override
			protected void initChannel(Channel channel) {
				channel.pipeline()
					.addLast(new DatagramDnsQueryDecoder(), new DatagramDnsResponseEncoder(), new Responder());
			}

		};
		ChannelFuture udp = new Bootstrap().group(this.loops.group())
			.channel(Epoll.isAvailable() ? EpollDatagramChannel.class : NioDatagramChannel.class)
			.handler(handlers)
			.bind(tcp.localAddress())
			.awaitUninterruptibly();
		// The port may be in use for UDP
		return udp.isSuccess() ? (InetSocketAddress) tcp.localAddress() : listen();
	}

	/** Replace the IP addresses of a name. */
	public void set(String name, String... addresses) {
		this.records.put(name + ".", List.of(addresses));
	}

	/** Make a name unknown. */
	public void remove(String name) {
		this.records.remove(name + ".");
	}

	/** Respond to the next query with an error. */
	public void failOnce(DnsResponseCode code) {
		this.errors.add(code);
	}

	/** Ignore all further queries. */
	public void stopResponding() {
		this.unresponsive = true;
	}

	/** Let clients query other servers before this one. */
	public void queryAfter(TestNameServer... others) {
		this.servers = Stream.concat(Stream.of(others), Stream.of(this)).map((server) -> server.address).toList();
	}

	/** Return how many lookups the {@link #clientLoops() clients} have completed. */
	public int lookups() {
		return this.lookups.get();
	}

	/** Return a resolver that queries this server. */
	public UncachedNameResolver resolver() {
		return resolver(this.loops.group().next());
	}

	private UncachedNameResolver resolver(EventLoop loop) {
		return new UncachedNameResolver(loop,
				new NameServers(() -> new SequentialDnsServerAddressStreamProvider(this.servers), Path.of("none")));
	}

	/** Create the event loops of a client that queries this server. */
	public EventLoops clientLoops() {
		return new EventLoops("rpcnet-io", 2) {

			@Override
			public List<InetAddress> resolveAll(String host) throws UnknownHostException {
				try {
					return resolver(group().next()).find(host);
				}
				finally {
					TestNameServer.this.lookups.incrementAndGet();
				}
			}

		};
	}

	@Override
	public void close() {
		this.loops.close();
	}

	private final class Responder extends SimpleChannelInboundHandler<DnsQuery> {

		@Override
		protected void channelRead0(ChannelHandlerContext context, DnsQuery query) {
			if (TestNameServer.this.unresponsive) {
				return;
			}
			DnsQuestion question = query.recordAt(DnsSection.QUESTION);
			DnsResponse response = (query instanceof DatagramDnsQuery udp)
					? new DatagramDnsResponse(udp.recipient(), udp.sender(), udp.id())
					: new DefaultDnsResponse(query.id());
			response.addRecord(DnsSection.QUESTION, question);
			List<String> known = TestNameServer.this.records.get(question.name());
			DnsResponseCode error = TestNameServer.this.errors.poll();
			if (error != null) {
				response.setCode(error);
			}
			else if (known == null) {
				response.setCode(DnsResponseCode.NXDOMAIN);
			}
			else {
				answer(question, known, response);
			}
			context.writeAndFlush(response);
		}

		private void answer(DnsQuestion question, List<String> known, DnsResponse response) {
			List<String> matching = known.stream()
				.filter((address) -> question.type()
					.equals(address.contains(":") ? DnsRecordType.AAAA : DnsRecordType.A))
				.toList();
			response.setTruncated(response instanceof DatagramDnsResponse && matching.size() > MAX_UDP_RECORDS);
			matching.stream()
				.limit(response.isTruncated() ? MAX_UDP_RECORDS : matching.size())
				.map((address) -> Unpooled.wrappedBuffer(NetUtil.createByteArrayFromIpAddressString(address)))
				.forEach((data) -> response.addRecord(DnsSection.ANSWER,
						new DefaultDnsRawRecord(question.name(), question.type(), 30, data)));
		}

	}

}
