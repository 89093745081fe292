package io.rpcnet.internal.tls;

import java.io.IOException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;

import javax.net.ssl.SSLHandshakeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TlsFailures}.
 */
class TlsFailuresTests {

	@ParameterizedTest
	@CsvSource({ "Received fatal alert: certificate_unknown, comes from a certificate authority",
			"Received fatal alert: certificate_unknown, is revoked",
			"error:10000412:SSL routines:OPENSSL_internal:SSLV3_ALERT_BAD_CERTIFICATE, comes from a certificate authority",
			"error:10000418:SSL routines:OPENSSL_internal:TLSV1_ALERT_UNKNOWN_CA, comes from a certificate authority",
			"Received fatal alert: certificate_expired, because it has expired",
			"Received fatal alert: certificate_required, has none of a type",
			"error:10000410:SSL routines:OPENSSL_internal:SSLV3_ALERT_HANDSHAKE_FAILURE, does not support Ed25519" })
	void alertTellsThatTheOtherSideRejectsUs(String alert, String expected) {
		assertThat(TlsFailures.of(new SSLHandshakeException(alert))).contains("this node", expected);
	}

	@Test
	void expiredCertificateIsNotBlamedOnItsAuthority() {
		Throwable failure = new SSLHandshakeException("PKIX path validation failed").initCause(
				new CertPathValidatorException("validity check failed", new CertificateExpiredException("NotAfter")));
		assertThat(TlsFailures.of(failure)).contains("expired").doesNotContain("authority");
	}

	@Test
	void revokedCertificateIsNamed() {
		Throwable failure = new SSLHandshakeException("General OpenSslEngine problem")
			.initCause(new RevokedCertificateException("5f0c"));
		assertThat(TlsFailures.clause(failure))
			.isEqualTo("it is rejected: the certificate 5f0c is revoked by 'rpcnet.certificates.revoked'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "Received fatal alert: bad_certificate", "Received fatal alert: certificate_unknown",
			"Received fatal alert: certificate_expired" })
	void rejectionMayComeFromAWrongClock(String alert) {
		assertThat(TlsFailures.of(new SSLHandshakeException(alert))).contains("check the clocks");
	}

	@Test
	void failureOfTheNetworkIsNone() {
		assertThat(TlsFailures.of(new IOException("Broken pipe"))).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "certificate_expired, true", "unknown_ca, true", "handshake_failure, false",
			"certificate_required, false" })
	void onlySomeAlertsRejectTheCertificate(String alert, boolean expected) {
		assertThat(TlsFailures.isRejectedByPeer(new SSLHandshakeException("Received fatal alert: " + alert)))
			.isEqualTo(expected);
	}

}
