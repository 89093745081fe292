package io.rpcnet.deploy.drills;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;

/**
 * A certificate authority (CA) for the nodes of a test.
 */
public final class DrillAuthority {

	private final X509Bundle authority;

	private final Path directory;

	public DrillAuthority(Path directory) throws Exception {
		this.authority = new CertificateBuilder().ecp256()
			.subject("CN=drills")
			.setIsCertificateAuthority(true)
			.buildSelfSigned();
		this.directory = directory;
	}

	/** Write {@code ca.pem}, {@code cert.pem} and {@code key.pem} to a directory. */
	void issue(Path target, String name, Duration lifetime) throws Exception {
		X509Bundle issued = new CertificateBuilder().ecp256()
			.subject("CN=" + name)
			.addSanDnsName(name)
			.addSanIpAddress("127.0.0.1")
			.notAfter(Instant.now().plus(lifetime))
			.buildIssuedBy(this.authority);
		Files.writeString(target.resolve("ca.pem"), this.authority.getCertificatePEM());
		Files.writeString(target.resolve("cert.pem"), issued.getCertificatePEM());
		Files.writeString(target.resolve("key.pem"), issued.getPrivateKeyPEM());
	}

	/** Return the arguments that give a node a new certificate. */
	String[] node(Duration lifetime) throws Exception {
		return node("localhost", lifetime);
	}

	/** Return the arguments that give a node a new certificate for a name. */
	public String[] node(String name, Duration lifetime) throws Exception {
		Path files = Files.createTempDirectory(this.directory, "node");
		issue(files, name, lifetime);
		String bundle = "--spring.ssl.bundle.pem.node.%s=file:" + files + "/%s.pem";
		return new String[] { "--rpcnet.server.ssl.bundle=node", bundle.formatted("truststore.certificate", "ca"),
				bundle.formatted("keystore.certificate", "cert"), bundle.formatted("keystore.private-key", "key") };
	}

}
