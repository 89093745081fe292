package io.rpcnet.internal.tls;

import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;

import javax.net.ssl.SSLException;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.DefaultResourceLoader;

/**
 * Creates TLS contexts for tests.
 */
public final class TestTls {

	private TestTls() {
	}

	/**
	 * Create the contexts of an application without other properties.
	 * @param bundles the bundles of the application
	 * @param serverBundle the name of the server's bundle, or null
	 * @param development whether development mode is on
	 * @return the contexts
	 */
	public static TlsContexts contexts(SslBundles bundles, @Nullable String serverBundle, boolean development) {
		Map<String, Object> properties = Map.of("rpcnet.server.ssl.bundle", (serverBundle != null) ? serverBundle : "",
				"rpcnet.dev.enabled", development);
		// Without system properties and environment variables
		ConfigurableEnvironment environment = new AbstractEnvironment() {
		};
		environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
		return new TlsContexts(bundles, environment, new DefaultResourceLoader(), (name) -> null, List::of);
	}

	/**
	 * Create the TLS context of a side, without a check of its bundle.
	 * @param bundle its certificate and trust
	 * @param clientAuth whether clients must, may or need not have a certificate
	 * @param provider the TLS library
	 * @param identities names of which a peer's certificate must have one; none for any
	 * peer
	 * @return the context
	 */
	public static TlsContext of(SslBundle bundle, ClientAuth clientAuth, SslProvider provider, String... identities) {
		try {
			PeerIdentities peers = new PeerIdentities("test.peer-identities", List.of(identities));
			return TlsContext.of(peers.restrict(TlsMaterial.of(bundle)), clientAuth, new RejectionNotifier(List::of),
					provider);
		}
		catch (GeneralSecurityException | SSLException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
