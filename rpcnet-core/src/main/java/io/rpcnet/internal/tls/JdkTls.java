package io.rpcnet.internal.tls;

import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslOptions;

/**
 * Creates TLS handlers with the JDK, without Netty's {@code SslContext}. Its classes
 * create certificates and open the JDK's trust store when they load, which would slow
 * down startup.
 */
final class JdkTls {

	/** The cipher suites that Netty enables by default. */
	private static final List<String> CIPHERS = List.of("TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
			"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
			"TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
			"TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA", "TLS_RSA_WITH_AES_128_GCM_SHA256", "TLS_RSA_WITH_AES_128_CBC_SHA",
			"TLS_RSA_WITH_AES_256_CBC_SHA", "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384");

	private final SSLContext context;

	private final String[] ciphers;

	private final String[] protocols;

	/**
	 * Create a source of handlers.
	 * @param protocols the TLS versions, unless the bundle names others
	 * @throws GeneralSecurityException if the JDK cannot use the certificates or keys
	 * @throws IllegalArgumentException if the JDK does not support a cipher suite or a
	 * version
	 */
	JdkTls(TlsMaterial material, X509TrustManager trust, List<String> protocols) throws GeneralSecurityException {
		this.context = SSLContext.getInstance("TLS");
		this.context.init(material.keys().getKeyManagers(), new TrustManager[] { trust }, null);
		SslOptions options = material.bundle().getOptions();
		Set<String> supported = Set.of(this.context.getSupportedSSLParameters().getCipherSuites());
		this.ciphers = Objects.requireNonNullElse(options.getCiphers(),
				CIPHERS.stream().filter(supported::contains).toArray(String[]::new));
		this.protocols = Objects.requireNonNullElse(options.getEnabledProtocols(), protocols.toArray(String[]::new));
		newEngine(null, -1);
	}

	private SSLEngine newEngine(@Nullable String host, int port) {
		SSLEngine engine = this.context.createSSLEngine(host, port);
		engine.setEnabledCipherSuites(this.ciphers);
		engine.setEnabledProtocols(this.protocols);
		return engine;
	}

	SslHandler newServerHandler(ClientAuth clientAuth) {
		SSLEngine engine = newEngine(null, -1);
		engine.setUseClientMode(false);
		switch (clientAuth) {
			case NONE -> engine.setNeedClientAuth(false);
			case OPTIONAL -> engine.setWantClientAuth(true);
			case REQUIRE -> engine.setNeedClientAuth(true);
		}
		return new SslHandler(engine);
	}

	SslHandler newClientHandler(@Nullable String host, int port) {
		SSLEngine engine = newEngine(host, port);
		engine.setUseClientMode(true);
		return new SslHandler(engine);
	}

}
