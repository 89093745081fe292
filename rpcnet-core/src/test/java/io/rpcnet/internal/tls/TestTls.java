package io.rpcnet.internal.tls;

import java.security.GeneralSecurityException;
import java.util.List;

import javax.net.ssl.SSLException;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslProvider;
import org.springframework.boot.ssl.SslBundle;

/**
 * Creates TLS contexts with a given TLS library, for tests of connections.
 */
public final class TestTls {

	private TestTls() {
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
			return TlsContext.of(peers.restrict(TlsMaterial.of(bundle)), clientAuth, RejectionNotifier.NONE, provider);
		}
		catch (GeneralSecurityException | SSLException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
