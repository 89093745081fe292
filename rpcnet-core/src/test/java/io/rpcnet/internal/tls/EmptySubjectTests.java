package io.rpcnet.internal.tls;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.TestCertificates;
import io.rpcnet.tls.CertificateExpiry;
import io.rpcnet.tls.CertificateProperties;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the names of certificates without a subject, as cert-manager issues them.
 */
@ExtendWith(OutputCaptureExtension.class)
class EmptySubjectTests {

	@Test
	void expiryWarningUsesTheAlternativeName(CapturedOutput output) throws Exception {
		List<CertificateExpiry> events = new ArrayList<>();
		new ExpiryWatch(new CertificateProperties(List.of(), Duration.ofDays(30), Duration.ofHours(1)),
				InstantSource.system(), events::add, () -> true)
			.look(ChainCertificate.of("node", material(expired().addSanDnsName("rpcnet-node"))));
		assertThat(output).contains("Renew the certificate 'DNS:rpcnet-node'");
		assertThat(events).extracting(CertificateExpiry::subject).containsExactly("");
	}

	@Test
	void startupWarningsUseTheAlternativeName(CapturedOutput output) throws Exception {
		KeyChain chain = material(expired().addSanDnsName("rpcnet-node").addExtendedKeyUsageServerAuth()).chains()
			.get(0);
		chain.warnOfDates("node", Instant.now());
		chain.warnOfUses("node");
		assertThat(output).contains("Peers will reject the certificate 'DNS:rpcnet-node'",
				"Other members will reject the certificate 'DNS:rpcnet-node'");
	}

	@Test
	void callerWithOnlyAnIpAddressHasAName() throws Exception {
		assertThat(CertificateNames.nameOf(issue(expired().addSanIpAddress("127.0.0.1")).getCertificate()))
			.isEqualTo("IP:127.0.0.1");
	}

	private static CertificateBuilder expired() {
		Instant now = Instant.now();
		return new CertificateBuilder().ecp256()
			.subject("")
			.notBefore(now.minus(Duration.ofDays(2)))
			.notAfter(now.minus(Duration.ofDays(1)));
	}

	private static X509Bundle issue(CertificateBuilder certificate) throws Exception {
		return certificate.buildIssuedBy(
				new CertificateBuilder().ecp256().subject("CN=CA").setIsCertificateAuthority(true).buildSelfSigned());
	}

	private static TlsMaterial material(CertificateBuilder certificate) throws Exception {
		return TlsMaterial.of(new TestCertificates().bundle(issue(certificate)));
	}

}
