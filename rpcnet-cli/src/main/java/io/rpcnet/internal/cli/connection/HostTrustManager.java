package io.rpcnet.internal.cli.connection;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Lets the JDK check the certificate of a node, and adds the certificate's names to the
 * failure if they do not match the host.
 */
final class HostTrustManager extends X509ExtendedTrustManager {

	/** The types of alternative names that can match a host: DNS and IP (RFC 5280). */
	private static final List<Integer> HOST_TYPES = List.of(2, 7);

	private static final int MAX_NAMES = 10;

	private final X509ExtendedTrustManager trust;

	HostTrustManager(X509ExtendedTrustManager trust) {
		this.trust = trust;
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		try {
			this.trust.checkServerTrusted(chain, type, socket);
		}
		catch (CertificateException ex) {
			// The JDK reports an invalid chain with a subclass, or with such a cause
			boolean invalid = ex.getClass() != CertificateException.class
					|| ex.getCause() instanceof GeneralSecurityException;
			throw invalid ? ex : new WrongHostException(hosts(chain[0]), ex);
		}
	}

	private static List<String> hosts(X509Certificate certificate) throws CertificateException {
		Collection<List<?>> names = certificate.getSubjectAlternativeNames();
		return (names != null) ? names.stream()
			.filter((name) -> HOST_TYPES.contains(name.get(0)))
			.map((name) -> String.valueOf(name.get(1)))
			.limit(MAX_NAMES)
			.toList() : List.of();
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		this.trust.checkServerTrusted(chain, type, engine);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
		this.trust.checkServerTrusted(chain, type);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		this.trust.checkClientTrusted(chain, type, socket);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		this.trust.checkClientTrusted(chain, type, engine);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
		this.trust.checkClientTrusted(chain, type);
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return this.trust.getAcceptedIssuers();
	}

	/**
	 * Thrown for a trusted certificate of another host. The message lists its hosts.
	 */
	static final class WrongHostException extends CertificateException {

		WrongHostException(List<String> hosts, CertificateException cause) {
			super(hosts.isEmpty() ? "no host" : String.join(", ", hosts), cause);
		}

	}

}
