package io.rpcnet.internal.tls;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509TrustManager;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.util.StringUtils;

/**
 * Creates the TLS handlers of connections from one SSL bundle, for servers and clients.
 * The TLS library is BoringSSL or the JDK, as {@link TlsProviders} chooses. The versions
 * are 1.3 and 1.2 unless the bundle names others.
 */
public final class TlsContext {

	private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

	private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

	private final TlsConnections connections;

	private volatile Handlers handlers;

	private TlsContext(Handlers handlers, RejectionNotifier notifier) {
		this.handlers = handlers;
		this.connections = new TlsConnections(() -> this.handlers.trust(), notifier);
	}

	/**
	 * Use the handlers of another context for all new connections. Connections that are
	 * open or in their handshake continue while their peers are trusted, but their TLS
	 * sessions cannot be resumed.
	 */
	void replaceWith(TlsContext successor) {
		X509TrustManager before = this.handlers.trust();
		this.handlers = successor.handlers;
		this.connections.rememberAuthorities(before);
		checkPeers();
	}

	/**
	 * Fire a {@link DistrustedPeer} in the pipeline of each open connection whose peer is
	 * no longer trusted.
	 * @return whether there is none
	 */
	boolean checkPeers() {
		return this.connections.checkPeers();
	}

	/**
	 * Create a context.
	 * @param clientAuth whether clients must, may or need not have a certificate
	 * @param notifier gets the peers that are no longer trusted
	 * @throws GeneralSecurityException if the JDK cannot use the certificates or keys
	 * @throws SSLException if BoringSSL cannot use them
	 */
	static TlsContext of(TlsMaterial material, ClientAuth clientAuth, RejectionNotifier notifier, SslProvider provider)
			throws GeneralSecurityException, SSLException {
		return new TlsContext(
				(provider == SslProvider.JDK) ? ofJdk(material, clientAuth) : ofOpenSsl(material, clientAuth),
				notifier);
	}

	private static Handlers ofJdk(TlsMaterial material, ClientAuth clientAuth) throws GeneralSecurityException {
		X509TrustManager trust = HandshakeTrustManager.of(material);
		JdkTls tls = new JdkTls(material, trust, PROTOCOLS);
		return new Handlers(trust, (allocator) -> tls.newServerHandler(clientAuth),
				(allocator, host, port) -> tls.newClientHandler(host, port));
	}

	private static Handlers ofOpenSsl(TlsMaterial material, ClientAuth clientAuth) throws SSLException {
		X509TrustManager trust = HandshakeTrustManager.of(material);
		SslContext server = options(SslContextBuilder.forServer(material.keys()), material, trust)
			.clientAuth(clientAuth)
			.build();
		SslContext client = options(SslContextBuilder.forClient().keyManager(material.keys()), material, trust)
			.endpointIdentificationAlgorithm(null)
			.build();
		// An unknown TLS version only fails when an engine is created
		ReferenceCountUtil.release(client.newEngine(UnpooledByteBufAllocator.DEFAULT));
		return new Handlers(trust, server::newHandler, client::newHandler);
	}

	private static SslContextBuilder options(SslContextBuilder builder, TlsMaterial material, X509TrustManager trust) {
		SslOptions options = material.bundle().getOptions();
		String @Nullable [] ciphers = options.getCiphers();
		String @Nullable [] protocols = options.getEnabledProtocols();
		return builder.sslProvider(SslProvider.OPENSSL)
			.trustManager(trust)
			.ciphers((ciphers != null) ? List.of(ciphers) : null)
			.protocols((protocols != null) ? List.of(protocols) : PROTOCOLS);
	}

	/**
	 * Create the handler of a connection that was accepted.
	 * @param channel the channel of the connection
	 * @return the handler
	 */
	public SslHandler newServerHandler(Channel channel) {
		return follow(channel, (current) -> current.server().apply(channel.alloc()));
	}

	/**
	 * Create the handler of a connection to a server, without a check of the server's
	 * host name.
	 * @param channel the channel of the connection
	 * @return the handler
	 */
	public SslHandler newClientHandler(Channel channel) {
		return follow(channel, (current) -> current.client().make(channel.alloc(), null, -1));
	}

	/**
	 * Create the handler of a connection to a server. The handshake fails if the server's
	 * certificate is for another host.
	 * @param channel the channel of the connection
	 * @param host the name or IP address of the server
	 * @param port the server's port
	 * @return the handler
	 */
	public SslHandler newClientHandler(Channel channel, String host, int port) {
		if (HostNameVerification.isDevelopment(this.handlers.trust().getAcceptedIssuers())) {
			return newClientHandler(channel);
		}
		// Certificates and SNI have names without the dot of an absolute name
		String name = StringUtils.trimTrailingCharacter(host, '.');
		return follow(channel, (current) -> verifyingHost(current.client().make(channel.alloc(), name, port)));
	}

	private SslHandler follow(Channel channel, Function<Handlers, SslHandler> maker) {
		int checks = this.connections.checks();
		Handlers current = this.handlers;
		SslHandler handler = maker.apply(current);
		handler.setHandshakeTimeoutMillis(HANDSHAKE_TIMEOUT.toMillis());
		// Frames already come in batches of up to one TLS record. Netty would copy them
		// to combine them again
		handler.setWrapDataSize(0);
		return this.connections.follow(channel, handler, current.trust(), checks);
	}

	private static SslHandler verifyingHost(SslHandler handler) {
		SSLParameters parameters = handler.engine().getSSLParameters();
		// RFC 2818, section 3.1
		parameters.setEndpointIdentificationAlgorithm("HTTPS");
		handler.engine().setSSLParameters(parameters);
		return handler;
	}

	/**
	 * Creates the handlers of both sides.
	 */
	private record Handlers(X509TrustManager trust, Function<ByteBufAllocator, SslHandler> server,
			ClientHandlers client) {

	}

	/**
	 * Creates the handlers of clients.
	 */
	@FunctionalInterface
	private interface ClientHandlers {

		SslHandler make(ByteBufAllocator allocator, @Nullable String host, int port);

	}

}
