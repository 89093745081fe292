package io.rpcnet.internal.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.handler.codec.dns.DatagramDnsQuery;
import io.netty.handler.codec.dns.DatagramDnsQueryDecoder;
import io.netty.handler.codec.dns.DatagramDnsResponse;
import io.netty.handler.codec.dns.DatagramDnsResponseEncoder;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.resolver.dns.SingletonDnsServerAddressStreamProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link UncachedNameResolver}, with a name server that learns a name late.
 */
class UncachedNameResolverTests {

	private static final byte[] ADDRESS = { 127, 0, 0, 7 };

	private final EventLoops loops = new EventLoops("names", 1);

	private Channel server;

	private volatile boolean known;

	@BeforeEach
	void start() {
		this.server = new Bootstrap().group(this.loops.group())
			.channel(Epoll.isAvailable() ? EpollDatagramChannel.class : NioDatagramChannel.class)
			.handler(new ChannelInitializer<>() {

				@Override
				protected void initChannel(Channel channel) {
					channel.pipeline()
						.addLast(new DatagramDnsQueryDecoder(), new DatagramDnsResponseEncoder(), new NameServer());
				}

			})
			.bind(InetAddress.getLoopbackAddress(), 0)
			.syncUninterruptibly()
			.channel();
	}

	@AfterEach
	void stop() {
		this.loops.close();
	}

	@Test
	void nameThatAppearsIsFoundThoughTheJvmKeepsThatItIsUnknown() throws Exception {
		UncachedNameResolver names = new UncachedNameResolver(this.loops.group().next(),
				() -> new SingletonDnsServerAddressStreamProvider((InetSocketAddress) this.server.localAddress()));
		try (AddressResolver resolver = new AddressResolver(names)) {
			HostAndPort seed = HostAndPort.parse("seed.rpcnet.invalid:7946");
			assertThatThrownBy(() -> resolver.resolve(seed).get(1, TimeUnit.MINUTES))
				.hasMessageContaining("seed.rpcnet.invalid");
			this.known = true;
			assertThat(resolver.resolve(seed).get(1, TimeUnit.MINUTES))
				.containsExactly(new InetSocketAddress(InetAddress.getByAddress(ADDRESS), 7946));
		}
	}

	private final class NameServer extends SimpleChannelInboundHandler<DatagramDnsQuery> {

		@Override
		protected void channelRead0(ChannelHandlerContext context, DatagramDnsQuery query) {
			DnsQuestion question = query.recordAt(DnsSection.QUESTION);
			DatagramDnsResponse response = new DatagramDnsResponse(query.recipient(), query.sender(), query.id());
			response.addRecord(DnsSection.QUESTION, question);
			if (!UncachedNameResolverTests.this.known) {
				response.setCode(DnsResponseCode.NXDOMAIN);
			}
			else if (question.type().equals(DnsRecordType.A)) {
				response.addRecord(DnsSection.ANSWER, new DefaultDnsRawRecord(question.name(), DnsRecordType.A, 1,
						Unpooled.wrappedBuffer(Arrays.copyOf(ADDRESS, ADDRESS.length))));
			}
			context.writeAndFlush(response);
		}

	}

}
