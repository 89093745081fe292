package io.rpcnet.tls;

import java.time.InstantSource;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.tls.ExpiryWatch;

/**
 * Auto-configuration of warnings about certificates that expire soon.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@EnableConfigurationProperties(CertificateProperties.class)
public final class CertificatesAutoConfiguration {

	// Created when the first certificate is used
	@Bean
	@Lazy
	ExpiryWatch rpcExpiryWatch(CertificateProperties properties, ApplicationEventPublisher publisher) {
		PropertyChecks.require(!properties.warnBefore().isNegative(), "rpcnet.certificates.warn-before",
				properties.warnBefore(),
				"It must be zero or longer. With zero, the warning is logged only once a certificate has expired.");
		PropertyChecks.positive(properties.checkInterval(), "rpcnet.certificates.check-interval");
		return new ExpiryWatch(properties, InstantSource.system(), publisher::publishEvent);
	}

}
