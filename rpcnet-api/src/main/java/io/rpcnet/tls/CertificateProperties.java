package io.rpcnet.tls;

import java.time.Duration;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of certificates, read from {@code rpcnet.certificates}.
 *
 * @param revoked Serial numbers, in hexadecimal, of certificates to refuse even though
 * their authority is trusted, or locations of files with one serial number a line, up to
 * 8 MB together. Changes of the files apply within a second. A file whose location begins
 * with 'optional:' may be missing.
 * @param warnBefore How long before a certificate of this node expires the daily warnings
 * begin. They never begin before the last quarter of its lifetime.
 * @param checkInterval How often to check the certificates that are in use.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.certificates")
public record CertificateProperties(@DefaultValue List<String> revoked, @DefaultValue("30d") Duration warnBefore,
		@DefaultValue("1h") Duration checkInterval) {

	/**
	 * Create the settings with a copy of the serial numbers.
	 */
	public CertificateProperties {
		revoked = List.copyOf(revoked);
	}

}
