package io.rpcnet.internal.forward;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import org.springframework.util.PatternMatchUtils;

import io.rpcnet.internal.tls.CertificateNames;
import io.rpcnet.internal.tls.ChainCertificate;

/**
 * The contracts that attached workers may serve, by the names in their certificates. A
 * lookup takes no longer if each worker has a separate grant.
 */
public final class AttachGrants {

	static final String KEY = "rpcnet.director.attach";

	private static final String ANYBODY = "*";

	private final List<String> ofAnybody;

	/** The grants without a wildcard, by their name in lower case. */
	private final Map<String, List<Grant>> exact = new HashMap<>();

	private final List<Grant> wildcards = new ArrayList<>();

	/**
	 * Create the grants.
	 * @param granted patterns of contracts, by patterns of names in certificates
	 */
	public AttachGrants(Map<String, List<String>> granted) {
		this.ofAnybody = granted.getOrDefault(ANYBODY, List.of());
		granted.forEach((name, contracts) -> {
			if (!name.equals(ANYBODY)) {
				(name.contains("*") ? this.wildcards
						: this.exact.computeIfAbsent(name.toLowerCase(Locale.ROOT), (key) -> new ArrayList<>()))
					.add(new Grant(new CertificateNames(KEY, name), contracts));
			}
		});
	}

	/** Return what the owner of a certificate may serve. */
	Granted to(X509Certificate certificate) {
		List<String> names = ChainCertificate.alternativeNames(certificate)
			.stream()
			.filter((name) -> covering(name).findAny().isPresent())
			.toList();
		Stream<String> named = names.stream().flatMap(this::covering).flatMap((grant) -> grant.contracts().stream());
		return new Granted(names.stream().map(AttachGrants::withoutKind).toList(),
				Stream.concat(this.ofAnybody.stream(), named).distinct().toList());
	}

	/**
	 * Return whether a grant names an identity, so that only attached workers have it.
	 * @param identity a DNS name or a SPIFFE ID
	 * @return false if only the grant for any certificate applies
	 */
	public boolean covers(String identity) {
		return covering((identity.contains("://") ? "URI:" : "DNS:") + identity).findAny().isPresent();
	}

	/** Return whether no worker may attach. */
	boolean isEmpty() {
		return this.ofAnybody.isEmpty() && this.exact.isEmpty() && this.wildcards.isEmpty();
	}

	private Stream<Grant> covering(String alternativeName) {
		List<Grant> same = this.exact.getOrDefault(withoutKind(alternativeName).toLowerCase(Locale.ROOT), List.of());
		return Stream.concat(same.stream(), this.wildcards.stream())
			.filter((grant) -> grant.names().isOneOf(List.of(alternativeName)));
	}

	private static String withoutKind(String alternativeName) {
		return alternativeName.substring(alternativeName.indexOf(':') + 1);
	}

	private record Grant(CertificateNames names, List<String> contracts) {

	}

	/**
	 * What one certificate was granted.
	 *
	 * @param names the names in the certificate that a grant covers
	 * @param contracts patterns for the names of contracts
	 */
	record Granted(List<String> names, List<String> contracts) {

		boolean allows(String contract) {
			return this.contracts.stream().anyMatch((pattern) -> PatternMatchUtils.simpleMatch(pattern, contract));
		}

	}

}
