package io.rpcnet.tls;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

/**
 * Auto-configuration of warnings about certificates that expire soon. TLS logs them if
 * the {@link CertificateProperties} are a bean.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@EnableConfigurationProperties(CertificateProperties.class)
public final class CertificatesAutoConfiguration {

}
