package io.rpcnet.internal.cli.connection;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

import org.jspecify.annotations.Nullable;

/**
 * Secures connections to nodes.
 * <p>
 * If no CA is specified, all host names are verified, because anyone can get a
 * certificate from a public CA. If only the CA of development mode is trusted, none is
 * verified, because all machines share its only certificate.
 */
public final class Tls {

	private static final String DEVELOPMENT_CA = "CN=RpcNet development authority";

	private final SSLContext context;

	private final ClientKeyManager keyManager;

	private final Predicate<Address> verified;

	/**
	 * Create the TLS context.
	 * @param ca the trusted certificates, or null for those that Java trusts
	 * @param certificate the client's certificate, or null
	 * @param verified the addresses whose host the certificate of a node must match
	 */
	public Tls(@Nullable KeyFile ca, @Nullable ClientCertificate certificate, Predicate<Address> verified) {
		this.keyManager = new ClientKeyManager(certificate);
		try {
			HostTrustManager trust = trust(ca);
			this.verified = (address) -> ca == null || (!isDevelopment(trust) && verified.test(address));
			this.context = SSLContext.getInstance("TLS");
			this.context.init(new KeyManager[] { this.keyManager }, new TrustManager[] { trust }, null);
		}
		catch (GeneralSecurityException ex) {
			throw new CallFailedException("", "This JVM does not support TLS: %s.".formatted(ex.getMessage()),
					"Use another JDK.");
		}
	}

	private static HostTrustManager trust(@Nullable KeyFile ca) throws GeneralSecurityException {
		TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
		if (ca != null) {
			factory.init(anchors(ca));
		}
		else {
			factory.init((KeyStore) null);
		}
		return new HostTrustManager((X509ExtendedTrustManager) factory.getTrustManagers()[0]);
	}

	private static CertPathTrustManagerParameters anchors(KeyFile ca) throws GeneralSecurityException {
		Pem pem = new Pem(ca);
		Set<TrustAnchor> anchors = (pem.isEmpty() ? new KeyStoreFile(ca, "--ca-password").trusted()
				: pem.certificates())
			.stream()
			.map((certificate) -> new TrustAnchor(certificate, null))
			.collect(Collectors.toSet());
		PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, null);
		parameters.setRevocationEnabled(false);
		return new CertPathTrustManagerParameters(parameters);
	}

	private static boolean isDevelopment(HostTrustManager trust) {
		return Stream.of(trust.getAcceptedIssuers())
			.allMatch((ca) -> ca.getSubjectX500Principal().getName().equals(DEVELOPMENT_CA));
	}

	public boolean verifiesHostName(Address address) {
		return this.verified.test(address);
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
		if (verifiesHostName(address)) {
			SSLParameters parameters = secured.getSSLParameters();
			parameters.setEndpointIdentificationAlgorithm("HTTPS");
			secured.setSSLParameters(parameters);
		}
		secured.startHandshake();
		return secured;
	}

}
