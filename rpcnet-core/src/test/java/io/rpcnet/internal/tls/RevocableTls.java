package io.rpcnet.internal.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslProvider;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.core.io.DefaultResourceLoader;

/**
 * TLS that requires client certificates, with a method to revoke them.
 */
public final class RevocableTls {

	private final Path file;

	private final SslProvider provider;

	private final RejectionNotifier record;

	private final RevokedCertificates revoked;

	private final TlsContext context;

	private volatile Consumer<X509Certificate> checked = (certificate) -> {
	};

	/**
	 * Create the TLS of a side.
	 * @param bundle its certificate and trust
	 * @param provider the TLS library
	 * @param folder an existing folder, for the file of revoked certificates
	 * @throws IOException if the file cannot be written
	 * @throws GeneralSecurityException if the library cannot use the bundle
	 */
	public RevocableTls(SslBundle bundle, SslProvider provider, Path folder)
			throws IOException, GeneralSecurityException {
		this(bundle, provider, folder, List.of());
	}

	/**
	 * Create the TLS of a side that reports refused peers.
	 * @param bundle its certificate and trust
	 * @param provider the TLS library
	 * @param folder an existing folder, for the file of revoked certificates
	 * @param listeners the listeners for refused peers
	 * @throws IOException if the file cannot be written
	 * @throws GeneralSecurityException if the library cannot use the bundle
	 */
	public RevocableTls(SslBundle bundle, SslProvider provider, Path folder, List<RejectedPeerListener> listeners)
			throws IOException, GeneralSecurityException {
		this.provider = provider;
		this.record = new RejectionNotifier(() -> listeners);
		this.file = Files.createTempFile(folder, "revoked", "");
		this.revoked = new RevokedCertificates(List.of(this.file.toUri().toString()), new DefaultResourceLoader());
		this.context = open(bundle);
	}

	private TlsContext open(SslBundle bundle) throws IOException, GeneralSecurityException {
		TlsMaterial material = TlsMaterial.of(bundle)
			.rejecting(this.revoked)
			.checking((chain) -> this.checked.accept(chain[0]));
		return TlsContext.of(material, ClientAuth.REQUIRE, this.record, this.provider);
	}

	/**
	 * Replace the certificate and the trust.
	 * @param bundle the new bundle
	 * @throws IOException if BoringSSL cannot use it
	 * @throws GeneralSecurityException if the JDK cannot use it
	 */
	public void update(SslBundle bundle) throws IOException, GeneralSecurityException {
		this.context.replaceWith(open(bundle));
	}

	/**
	 * Return the TLS context.
	 * @return always the same one
	 */
	public TlsContext context() {
		return this.context;
	}

	/**
	 * Set the listener for accepted certificates.
	 * @param listener gets each certificate that was checked and accepted
	 */
	public void onChecked(Consumer<X509Certificate> listener) {
		this.checked = listener;
	}

	/**
	 * Revoke a certificate, with immediate effect.
	 * @param certificate the certificate
	 */
	public void revoke(X509Certificate certificate) {
		try {
			Files.writeString(this.file, certificate.getSerialNumber().toString(16) + "\n", StandardOpenOption.APPEND);
			Files.setLastModifiedTime(this.file, FileTime.fromMillis(Files.size(this.file)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.revoked.refresh();
		this.context.checkPeers();
	}

}
