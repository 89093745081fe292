package io.rpcnet.tls;

import java.time.Duration;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for certificate revocation and expiry, bound to {@code
 * rpcnet.certificates}.
 *
 * @param revoked Certificates to reject, as hexadecimal serial numbers or as locations of
 * files with one per line, at most 8MB in total. Changes to the files apply within a
 * second. Prefix a location with 'optional:' if the file may be missing.
 * @param warnBefore Time before a certificate of this node expires at which daily
 * warnings start, but not before the last quarter of its lifetime. Set to 0 to warn only
 * after expiry.
 * @param checkInterval Interval at which the certificates in use are checked for expiry.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.certificates")
public record CertificateProperties(@DefaultValue List<String> revoked, @DefaultValue("30d") Duration warnBefore,
		@DefaultValue("1h") Duration checkInterval) {

	/**
	 * Create an instance, copying the serial numbers.
	 */
	public CertificateProperties {
		revoked = List.copyOf(revoked);
	}

}
