package io.rpcnet.internal.cli.connection;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;

import org.jspecify.annotations.Nullable;

/**
 * Presents the only certificate of a client, and records what nodes request. The JDK's
 * key manager needs a key store, whose key derivation takes longer than a call.
 */
final class ClientKeyManager extends X509ExtendedKeyManager {

	private static final String ALIAS = "pem";

	private final @Nullable ClientCertificate certificate;

	/** The last certificate request of each server, by host and port. */
	private final Map<String, Request> requests = new ConcurrentHashMap<>();

	ClientKeyManager(@Nullable ClientCertificate certificate) {
		this.certificate = certificate;
	}

	/**
	 * Return why a node has rejected this client, or null if no cause is known.
	 */
	@Nullable CallFailedException diagnose(Address address) {
		Request request = this.requests.get(address.host() + ":" + address.port());
		if (request == null) {
			return null;
		}
		if (this.certificate == null) {
			return new CallFailedException("UNAUTHENTICATED",
					"%s requested a client certificate, but none was specified.".formatted(address),
					"Specify one with --certificate and --key.");
		}
		if (!request.sent()) {
			return new CallFailedException("UNAUTHENTICATED", "%s does not accept client certificates with %s keys."
				.formatted(address, this.certificate.keyType()), "Use a certificate with an EC or RSA key.");
		}
		return this.certificate.diagnose(request.issuers());
	}

	/**
	 * Send the certificate regardless of the CAs that the server names, so that the
	 * server logs why it rejects the certificate.
	 */
	@Override
	public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers,
			@Nullable Socket socket) {
		boolean suitable = this.certificate != null && Arrays.asList(keyTypes).contains(this.certificate.keyType());
		if (socket instanceof SSLSocket secured) {
			this.requests.put(secured.getHandshakeSession().getPeerHost() + ":" + secured.getPort(),
					new Request((issuers != null) ? List.of(issuers) : List.of(), suitable));
		}
		return suitable ? ALIAS : null;
	}

	@Override
	public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
		return new String[] { ALIAS };
	}

	@Override
	public X509Certificate @Nullable [] getCertificateChain(String alias) {
		return (this.certificate != null) ? this.certificate.chain().toArray(new X509Certificate[0]) : null;
	}

	@Override
	public @Nullable PrivateKey getPrivateKey(String alias) {
		return (this.certificate != null) ? this.certificate.key() : null;
	}

	@Override
	public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
		return null;
	}

	@Override
	public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
		return null;
	}

	/**
	 * A server's request for a client certificate.
	 *
	 * @param issuers the CAs that the server accepts, or none if it does not name them
	 * @param sent whether a certificate was sent
	 */
	private record Request(List<Principal> issuers, boolean sent) {

	}

}
