package io.rpcnet.internal.security;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.security.core.authority.AuthorityUtils;

import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.jwt.LocalIssuer;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.tls.CertificateNames;
import io.rpcnet.internal.tls.ChainCertificate;
import io.rpcnet.internal.wire.Voucher;
import io.rpcnet.security.SecurityProperties;

/**
 * Identifies callers by the certificate of their connection, and grants the permissions
 * that {@code rpcnet.security.identities} lists for it.
 *
 * @param directors the names of trusted directors
 * @param development whether the certificates are development certificates, each of which
 * is a trusted director
 */
public record CertificateCallers(Map<CertificateNames, List<String>> permissions, List<String> everybody,
		List<CertificateNames> directors, boolean development) {

	private static final String EVERY_CERTIFICATE = "*";

	private static final String OF_OPERATORS = "rpcnet:";

	/**
	 * Read the permissions of certificates.
	 * @param local the permissions of development certificates, or null without them
	 * @throws FailureAnalyzedException if no certificate can have one of the names
	 */
	public static CertificateCallers of(SecurityProperties settings, @Nullable LocalIssuer local) {
		List<String> everybody = new ArrayList<>((local != null) ? local.permissions() : List.of());
		Map<CertificateNames, List<String>> permissions = new HashMap<>();
		settings.identities().forEach((name, given) -> {
			if (name.equals(EVERY_CERTIFICATE)) {
				everybody.addAll(given);
			}
			else {
				permissions.put(new CertificateNames(SecurityKeys.IDENTITIES, name), given);
			}
		});
		return new CertificateCallers(permissions, everybody,
				(local != null) ? List.of()
						: settings.directors()
							.stream()
							.map((name) -> new CertificateNames(SecurityKeys.DIRECTORS, name))
							.toList(),
				local != null);
	}

	/**
	 * Return every permission that some certificate has.
	 */
	public Set<String> granted() {
		Set<String> granted = new HashSet<>(this.everybody);
		this.permissions.values().forEach(granted::addAll);
		return granted;
	}

	/**
	 * Return the caller with a certificate.
	 * @param certificate the verified certificate
	 * @return the caller, with the permissions of each of its names
	 */
	Caller of(X509Certificate certificate) {
		return of(CertificateNames.nameOf(certificate), certificate,
				String.join("\n", CertificateNames.describe(certificate)),
				ChainCertificate.alternativeNames(certificate));
	}

	/**
	 * Return the caller whose certificate a director has verified.
	 * @param names the names of the certificate, one on each line, first the one that
	 * identifies it
	 */
	public Caller of(String names) {
		List<String> all = names.lines().toList();
		if (all.isEmpty()) {
			return Caller.NOBODY;
		}
		// Skip the first name, which has no type prefix: otherwise, a certificate with
		// the URI 'DNS:admin' would match the DNS name 'admin'
		return of(all.get(0), all.get(0), names, all.subList(1, all.size()));
	}

	/**
	 * Return the caller of the application's methods on a node whose users have tokens.
	 * There, a certificate counts only if it is a development certificate or has a
	 * permission of the application. Otherwise, all users of a caller that does not relay
	 * tokens would share its identity.
	 * @param certified the caller that the certificate identifies
	 */
	Caller besideTokens(Caller certified) {
		if (this.development || !(certified instanceof VerifiedCaller verified)
				|| verified.permissions().stream().anyMatch((permission) -> !permission.startsWith(OF_OPERATORS))) {
			return certified;
		}
		return UnverifiedCaller
			.because(("The call has no token, and on a node with a token issuer, the certificate '%s' is not a user. "
					+ "To call as the current user, turn on token relay with 'rpcnet.client.token.relay' on the caller. "
					+ "To call as the application, grant the certificate a permission outside of 'rpcnet:*' in '%s' on the called node.")
				.formatted(Printable.text(certified.name()), SecurityKeys.IDENTITIES));
	}

	/**
	 * Return whether a node is trusted to report the names of callers.
	 * @param certificate its certificate, or null without one
	 */
	boolean isDirector(@Nullable X509Certificate certificate) {
		return certificate != null && isDirector(ChainCertificate.alternativeNames(certificate));
	}

	private boolean isDirector(List<String> alternativeNames) {
		return this.development || this.directors.stream().anyMatch((director) -> director.isOneOf(alternativeNames));
	}

	/**
	 * Return the operator on whose behalf a member requests a report over its gossip
	 * connection.
	 * @param peer the verified names of the member, empty without a certificate
	 * @param operator the identity that the member claims
	 */
	public Caller forwardedBy(String peer, Caller operator) {
		// A director is trusted to report names, but not permissions
		boolean trusted = peer.equals(operator.certificateNames()) || (!peer.isEmpty()
				&& operator.certificateNames() != null && isDirector(peer.lines().skip(1).toList()));
		return trusted ? operator : new ForwardedOperator(operator, of(peer));
	}

	/** Return a caller whose token another member claims to have verified. */
	public static Caller claimed(String name, List<String> permissions) {
		return VerifiedCaller.of(new Voucher(name, List.of(), permissions, null, null));
	}

	/**
	 * Warn of a node that forwards the names of callers, but is not a trusted director.
	 */
	public static void warnOfUnlistedDirector(RpcPeer peer, WarningThrottle warnings) {
		warnings.warn("{} forwards calls whose callers are treated as anonymous: {}", nameOf(peer),
				"'%s' does not list this director".formatted(SecurityKeys.DIRECTORS));
	}

	/**
	 * Warn of a node that queries this one for an operator without permission. Any member
	 * can forward such queries, so it need not be trusted as a director.
	 */
	static void warnOfDeniedQuery(RpcPeer peer, WarningThrottle warnings) {
		warnings.warn("{} was denied a query on behalf of an operator: {}", nameOf(peer),
				"grant it 'rpcnet:read' in '%s'".formatted(SecurityKeys.IDENTITIES));
	}

	private static Object nameOf(RpcPeer peer) {
		return (peer.certificate() != null) ? CertificateNames.nameOf(peer.certificate()) : peer.address();
	}

	private Caller of(String name, Object proof, String names, List<String> alternativeNames) {
		Set<String> granted = new HashSet<>(this.everybody);
		this.permissions.forEach((known, given) -> {
			if (known.isOneOf(alternativeNames)) {
				granted.addAll(given);
			}
		});
		CallerAuthentication authentication = new CallerAuthentication(name, proof,
				AuthorityUtils.createAuthorityList(granted), true);
		return new VerifiedCaller(authentication, granted, null, names);
	}

}
