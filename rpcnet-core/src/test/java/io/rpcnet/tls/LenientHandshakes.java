package io.rpcnet.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

import org.springframework.boot.ssl.SslBundle;

/**
 * Trust manager that accepts every peer in full handshakes, as if its certificate had
 * been valid then. Later checks use the current trust.
 */
public final class LenientHandshakes extends X509ExtendedTrustManager {

	private final X509TrustManager today;

	/**
	 * Create the trust manager.
	 * @param bundle the bundle with the current trust
	 */
	public LenientHandshakes(SslBundle bundle) {
		this.today = (X509TrustManager) bundle.getManagers().getTrustManagers()[0];
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
		// Was good
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
		// Was good
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
		// Was good
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
		// Was good
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
		this.today.checkClientTrusted(chain, type);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
		this.today.checkServerTrusted(chain, type);
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return this.today.getAcceptedIssuers();
	}

}
