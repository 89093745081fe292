package io.rpcnet.internal.cli.connection;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.util.Set;
import java.util.stream.Collectors;

import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

import org.jspecify.annotations.Nullable;

/**
 * Secures connections to nodes.
 * <p>
 * As for typed clients, any certificate from the CA is accepted, because the addresses of
 * nodes change. Host names are verified on request, and always if no CA is specified,
 * because anyone can get a certificate from a public CA.
 */
public final class Tls {

	private final SSLContext context;

	private final ClientKeyManager keyManager;

	private final boolean verifyHostNames;

	/**
	 * Create the TLS context.
	 * @param ca the trusted certificates, or null for those that Java trusts
	 * @param certificate the client's certificate, or null
	 * @param verifyHostNames whether the certificate of a node must match its host name
	 */
	public Tls(@Nullable KeyFile ca, @Nullable ClientCertificate certificate, boolean verifyHostNames) {
		this.verifyHostNames = verifyHostNames || ca == null;
		this.keyManager = new ClientKeyManager(certificate);
		try {
			this.context = SSLContext.getInstance("TLS");
			this.context.init(new KeyManager[] { this.keyManager }, (ca != null) ? trust(ca) : null, null);
		}
		catch (GeneralSecurityException ex) {
			throw new CallFailedException("", "This JVM does not support TLS: %s.".formatted(ex.getMessage()),
					"Use another JDK.");
		}
	}

	private static TrustManager[] trust(KeyFile ca) throws GeneralSecurityException {
		Pem pem = new Pem(ca);
		Set<TrustAnchor> anchors = (pem.isEmpty() ? new KeyStoreFile(ca, "--ca-password").trusted()
				: pem.certificates())
			.stream()
			.map((certificate) -> new TrustAnchor(certificate, null))
			.collect(Collectors.toSet());
		PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, null);
		parameters.setRevocationEnabled(false);
		TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
		factory.init(new CertPathTrustManagerParameters(parameters));
		return factory.getTrustManagers();
	}

	public boolean verifiesHostNames() {
		return this.verifyHostNames;
	}

	/**
	 * Return why a node has rejected this client, or null if no cause is known.
	 */
	@Nullable CallFailedException diagnose(Address address) {
		return this.keyManager.diagnose(address);
	}

	/**
	 * Do the handshake on a connected socket.
	 */
	public SSLSocket secure(Socket socket, Address address) throws IOException {
		SSLSocket secured = (SSLSocket) this.context.getSocketFactory()
			.createSocket(socket, address.host(), address.port(), true);
		if (this.verifyHostNames) {
			SSLParameters parameters = secured.getSSLParameters();
			parameters.setEndpointIdentificationAlgorithm("HTTPS");
			secured.setSSLParameters(parameters);
		}
		secured.startHandshake();
		return secured;
	}

}
