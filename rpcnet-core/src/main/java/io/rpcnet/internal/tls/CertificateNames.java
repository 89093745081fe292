package io.rpcnet.internal.tls;

import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.boot.diagnostics.FailureAnalyzedException;

/**
 * Pattern for the alternative names of certificates: a DNS name or a SPIFFE ID, in which
 * a star stands for one whole label or segment.
 */
public final class CertificateNames {

	// See "The SPIFFE Identity and Verifiable Identity Document", section 2
	private static final Pattern SPIFFE_ID = Pattern
		.compile("(?i:(spiffe://[a-z0-9._-]+))((?:/(?:\\*|(?!\\.\\.?(?:/|$))[\\w.-]+))*)");

	private static final Pattern DNS_NAME = Pattern
		.compile("(?:(?:\\*|\\w(?:[\\w-]{0,61}\\w)?)\\.)*(?:\\*|(?!\\d+$)\\w(?:[\\w-]{0,61}\\w)?)");

	private final Pattern pattern;

	/**
	 * Create a pattern.
	 * @param key the property that has the name, for messages
	 * @param name the DNS name or SPIFFE ID
	 * @throws FailureAnalyzedException if no certificate can have such a name
	 */
	public CertificateNames(String key, String name) {
		this.pattern = pattern(key, name);
	}

	private static Pattern pattern(String key, String name) {
		Matcher spiffe = SPIFFE_ID.matcher(name);
		if (spiffe.matches()) {
			return Pattern.compile("URI:(?i:%s)%s".formatted(Pattern.quote(spiffe.group(1)),
					wildcards(spiffe.group(2), "/", "[\\w.-]+")));
		}
		if (DNS_NAME.matcher(name).matches()) {
			return Pattern.compile("DNS:(?i:%s)".formatted(wildcards(name, ".", "[^.]+")));
		}
		throw new FailureAnalyzedException(
				"The value '%s' of the property '%s' cannot match any certificate.".formatted(name, key),
				"Use subject alternative names of certificates: DNS names, such as "
						+ "'worker-1.shop.example.com' or '*.shop.example.com', or SPIFFE IDs, such as "
						+ "'spiffe://example.com/shop/*'. The wildcard '*' matches one whole label or segment.");
	}

	private static String wildcards(String name, String separator, String any) {
		return Arrays.stream(name.split(Pattern.quote(separator), -1))
			.map((part) -> part.equals("*") ? any : Pattern.quote(part))
			.collect(Collectors.joining(Pattern.quote(separator)));
	}

	/**
	 * Return whether one of these names matches.
	 * @param alternativeNames names as {@link #describe} returns them
	 * @return true if one matches
	 */
	public boolean isOneOf(List<String> alternativeNames) {
		return alternativeNames.stream().anyMatch((name) -> this.pattern.matcher(name).matches());
	}

	/**
	 * Describe the owner of a certificate to a node that does not see the certificate.
	 * @param certificate the verified certificate
	 * @return the name that identifies its owner, then all alternative names
	 */
	public static List<String> describe(X509Certificate certificate) {
		return Stream.concat(Stream.of(nameOf(certificate)), ChainCertificate.alternativeNames(certificate).stream())
			.filter((name) -> name.chars().noneMatch(Character::isISOControl))
			.toList();
	}

	/**
	 * Return the name that identifies the owner of a certificate.
	 * @param certificate the certificate
	 * @return its first URI, which is the SPIFFE ID if there is one; else its first DNS
	 * name, else its subject, else another alternative name with its kind
	 */
	public static String nameOf(X509Certificate certificate) {
		List<String> names = ChainCertificate.alternativeNames(certificate);
		return Stream.of("URI:", "DNS:")
			.flatMap((kind) -> names.stream().filter((name) -> name.startsWith(kind)))
			.map((name) -> name.substring(name.indexOf(':') + 1))
			.findFirst()
			.orElseGet(() -> ChainCertificate.displayName(certificate));
	}

}
